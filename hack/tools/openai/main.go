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

// Command openai asks for a chat completion with OpenAI's official client, and prints the outcome
// as JSON. The client takes OPENAI_BASE_URL and OPENAI_API_KEY from the environment. It is a module
// of its own so that the provider does not depend on the client.
//
//	openai MODEL [stream]
package main

import (
	"context"
	"encoding/json"
	"log"
	"net/http"
	"os"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
)

type outcome struct {
	Status int    `json:"status"`
	Reply  string `json:"reply"`
	Tokens int64  `json:"tokens"`
}

func main() {
	// Without a base URL, the client would send the key to OpenAI.
	if len(os.Args) < 2 || os.Getenv("OPENAI_BASE_URL") == "" {
		log.Fatal("usage: OPENAI_BASE_URL=URL OPENAI_API_KEY=KEY openai MODEL [stream]")
	}
	var response *http.Response
	completion, err := chat(context.Background(), os.Args[1], len(os.Args) > 2, option.WithResponseInto(&response))
	var o outcome
	switch {
	case response != nil && response.StatusCode >= http.StatusBadRequest:
		// The client's error lacks the status, because the router's body is not in OpenAI's format.
		o.Status = response.StatusCode
	case err != nil:
		log.Fatal(err)
	case len(completion.Choices) == 0:
		log.Fatal("the response is no chat completion")
	default:
		o = outcome{http.StatusOK, completion.Choices[0].Message.Content, completion.Usage.TotalTokens}
	}
	if err := json.NewEncoder(os.Stdout).Encode(o); err != nil {
		log.Fatal(err)
	}
}

func chat(ctx context.Context, model string, stream bool, keepResponse option.RequestOption) (*openai.ChatCompletion, error) {
	// The client would repeat a call that got 429, and a test counts calls.
	client := openai.NewClient(option.WithMaxRetries(0), keepResponse)
	params := openai.ChatCompletionNewParams{Model: model, Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage("Hello")}}
	if !stream {
		return client.Chat.Completions.New(ctx, params)
	}
	params.StreamOptions.IncludeUsage = openai.Bool(true)
	chunks := client.Chat.Completions.NewStreaming(ctx, params)
	var whole openai.ChatCompletionAccumulator
	for chunks.Next() {
		whole.AddChunk(chunks.Current())
	}
	return &whole.ChatCompletion, chunks.Err()
}
