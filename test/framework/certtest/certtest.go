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

// Package certtest makes certificates for tests. A name decides on the key, and up to a # it is the
// common name too: "ca#2" is the CA "ca" with a new key.
package certtest

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"math/big"
	"strings"
	"time"
)

var longAgo = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// CA returns a self-signed certificate that is valid until 2100, as PEM.
func CA(name string) string {
	return Until(name, time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC))
}

// Until returns a self-signed certificate as PEM. The same arguments give the same bytes.
func Until(name string, notAfter time.Time) string {
	return Between(name, longAgo, notAfter)
}

// Between is Until with a start of validity.
func Between(name string, notBefore, notAfter time.Time) string {
	return issueCA(name, name, notBefore, notAfter)
}

// Intermediate returns a CA that the CA issuer has signed, as PEM.
func Intermediate(issuer, name string, notAfter time.Time) string {
	return issueCA(issuer, name, longAgo, notAfter)
}

func issueCA(issuer, name string, notBefore, notAfter time.Time) string {
	return issue(issuer, name, &x509.Certificate{
		SerialNumber: big.NewInt(1), SubjectKeyId: []byte{1}, NotBefore: notBefore, NotAfter: notAfter,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	})
}

// Issued returns a certificate for clients and for the host name, as PEM. CA(issuer) has signed it,
// and Key(name) is its private key.
func Issued(issuer, name string, notAfter time.Time) string {
	return IssuedFor(issuer, name, notAfter, x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth)
}

// IssuedFor is Issued with other extended key usages.
func IssuedFor(issuer, name string, notAfter time.Time, usages ...x509.ExtKeyUsage) string {
	return issue(issuer, name, &x509.Certificate{
		SerialNumber: big.NewInt(2), DNSNames: []string{name}, NotBefore: longAgo, NotAfter: notAfter,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: usages,
	})
}

func issue(issuer, name string, template *x509.Certificate) string {
	template.Subject = subjectOf(name)
	// Ed25519 signs without randomness.
	der, err := x509.CreateCertificate(nil, template, &x509.Certificate{Subject: subjectOf(issuer)}, keyOf(name).Public(), keyOf(issuer))
	return encode("CERTIFICATE", der, err)
}

func subjectOf(name string) pkix.Name {
	commonName, _, _ := strings.Cut(name, "#")
	return pkix.Name{CommonName: commonName}
}

// NegativeSerial is CA with the serial number -1, which crypto/x509 does not issue. Its signature is wrong.
func NegativeSerial(name string) string {
	block, _ := pem.Decode([]byte(CA(name)))
	const version = "\xa0\x03\x02\x01\x02"
	return encode(block.Type, bytes.Replace(block.Bytes, []byte(version+"\x02\x01\x01"), []byte(version+"\x02\x01\xff"), 1), nil)
}

// PKCS7 returns a PKCS #7 file with the certificate of CA: PEM with a block type, or else DER.
func PKCS7(name, blockType string) string {
	block, _ := pem.Decode([]byte(CA(name)))
	type signedData struct {
		Version      int
		Digests      []int `asn1:"set"`
		Content      struct{ Type asn1.ObjectIdentifier }
		Certificates []asn1.RawValue `asn1:"tag:0"`
		Signers      []int           `asn1:"set"`
	}
	data := signedData{Version: 1, Certificates: []asn1.RawValue{{FullBytes: block.Bytes}}}
	data.Content.Type = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	der, err := asn1.Marshal(struct {
		Type asn1.ObjectIdentifier
		Data signedData `asn1:"explicit,tag:0"`
	}{asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}, data})
	if err == nil && blockType == "" {
		return string(der)
	}
	return encode(blockType, der, err)
}

// Key returns the private key of the certificates with a name, as PEM.
func Key(name string) string {
	der, err := x509.MarshalPKCS8PrivateKey(keyOf(name))
	return encode("PRIVATE KEY", der, err)
}

func keyOf(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

func encode(blockType string, der []byte, err error) string {
	if err != nil {
		panic(err)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: der}))
}
