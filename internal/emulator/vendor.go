/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package emulator

import (
	"compress/gzip"
	"compress/zlib"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

const chatPath = "/chat/completions"

// What the emulated vendor answers to every chat.
const (
	// ChatReply is the text of the completion.
	ChatReply = "Hello from the emulated vendor."
	// ChatTokens is the total of tokens that it reports.
	ChatTokens = promptTokens + completionTokens

	promptTokens, completionTokens = 10, 20
)

// prices has the nano-dollars for a token of each model that the policy llm-cost knows. All other
// models are free.
var prices = map[string]struct{ prompt, completion int64 }{
	"gpt-4o":      {2500, 10000},
	"gpt-4o-mini": {150, 600},
}

type tokenUsage struct {
	Prompt     int64 `json:"prompt_tokens"`
	Completion int64 `json:"completion_tokens"`
	Total      int64 `json:"total_tokens"`
}

type chatMessage struct {
	Role    string `json:"role"`
	Content string `json:"content"`
}

type chatChoice struct {
	Index        int          `json:"index"`
	Message      *chatMessage `json:"message,omitempty"`
	Delta        *chatMessage `json:"delta,omitempty"`
	FinishReason string       `json:"finish_reason"`
}

// A completion is the vendor's response to a chat, or the only chunk of a streamed one.
type completion struct {
	ID      string       `json:"id"`
	Object  string       `json:"object"`
	Created int64        `json:"created"`
	Model   string       `json:"model"`
	Choices []chatChoice `json:"choices"`
	Usage   *tokenUsage  `json:"usage,omitempty"`

	streamed bool
	// encoding is the Content-Encoding, if any.
	encoding string
}

// The vendor's content encodings. Deflate stands for all that the policy engine cannot read, such as zstd.
const encodingGzip, encodingDeflate = "gzip", "deflate"

// encodingFor returns the first of the vendor's encodings that a request accepts, or "".
func encodingFor(request http.Header) string {
	for accepted := range strings.SplitSeq(strings.Join(request.Values("Accept-Encoding"), ","), ",") {
		if name, _, _ := strings.Cut(strings.TrimSpace(accepted), ";"); name == encodingGzip || name == encodingDeflate {
			return name
		}
	}
	return ""
}

// complete answers a chat. As at OpenAI, a stream reports its tokens only if the caller asks.
func complete(header http.Header, body []byte, now time.Time) *completion {
	var request struct {
		Model         string `json:"model"`
		Stream        bool   `json:"stream"`
		StreamOptions struct {
			IncludeUsage bool `json:"include_usage"`
		} `json:"stream_options"`
	}
	// A call without a valid body is a chat with no model, so that CallWith passes.
	_ = json.Unmarshal(body, &request)
	reply := &chatMessage{Role: "assistant", Content: ChatReply}
	c := &completion{
		ID: "chatcmpl-emulated", Object: "chat.completion", Created: now.Unix(), Model: request.Model,
		Choices: []chatChoice{{Message: reply, FinishReason: "stop"}}, streamed: request.Stream, encoding: encodingFor(header),
	}
	if request.Stream {
		c.Object, c.Choices = "chat.completion.chunk", []chatChoice{{Delta: reply, FinishReason: "stop"}}
	}
	if !request.Stream || request.StreamOptions.IncludeUsage {
		c.Usage = &tokenUsage{promptTokens, completionTokens, ChatTokens}
	}
	return c
}

// reported returns the tokens that a policy can read in the response, which may be no completion.
func (c *completion) reported() tokenUsage {
	if c == nil || c.encoding == encodingDeflate {
		return tokenUsage{}
	}
	return value(c.Usage)
}

func (c *completion) nanoDollars() int64 {
	used, price := c.reported(), prices[value(c).Model]
	return used.Prompt*price.prompt + used.Completion*price.completion
}

// write sends the completion. If split, each half is a gzip stream of its own.
func (c *completion) write(w http.ResponseWriter, split bool) {
	// A completion has only strings and numbers.
	body, _ := json.Marshal(c)
	w.Header().Set("Content-Type", "application/json")
	if c.streamed {
		body = fmt.Appendf(nil, "data: %s\n\ndata: [DONE]\n\n", body)
		w.Header().Set("Content-Type", "text/event-stream")
	} else {
		body = append(body, '\n')
	}
	// An error means that the caller has left.
	send := func(to io.WriteCloser, part []byte) {
		_, _ = to.Write(part)
		_ = to.Close()
	}
	switch {
	case c.encoding == encodingDeflate:
		send(zlib.NewWriter(w), body)
	case c.encoding == encodingGzip && split:
		send(gzip.NewWriter(w), body[:len(body)/2])
		send(gzip.NewWriter(w), body[len(body)/2:])
	case c.encoding == encodingGzip:
		send(gzip.NewWriter(w), body)
	default:
		_, _ = w.Write(body)
	}
}

// Chat returns the call with which an OpenAI client asks gpt-4o under a context for a completion.
// It uses ChatTokens tokens, and costs $0.000225.
func Chat(context, key string) Call {
	return Call{
		Method: http.MethodPost, Path: context + chatPath, Header: http.Header{"Authorization": {"Bearer " + key}},
		Body: []byte(`{"model": "gpt-4o", "messages": [{"role": "user", "content": "Hello"}]}`),
	}
}
