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

// Package certtest makes certificates for tests.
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
	"time"
)

// CA returns a self-signed certificate that is valid until 2100, as PEM.
func CA(name string) string {
	return Until(name, time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC))
}

// Until returns a self-signed certificate as PEM. The same arguments give the same bytes.
func Until(name string, notAfter time.Time) string {
	return Between(name, time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC), notAfter)
}

// Between is Until with a start of validity.
func Between(name string, notBefore, notAfter time.Time) string {
	key := keyOf(name)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, SubjectKeyId: []byte{1},
		NotBefore: notBefore, NotAfter: notAfter,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	// Ed25519 signs without randomness.
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	return encode("CERTIFICATE", der, err)
}

// Issued returns a certificate for clients and for the host name, as PEM. CA(issuer) has signed it,
// and Key(name) is its private key.
func Issued(issuer, name string, notAfter time.Time) string {
	template := &x509.Certificate{
		SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: name}, DNSNames: []string{name},
		NotBefore: time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC), NotAfter: notAfter,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
	}
	parent := &x509.Certificate{Subject: pkix.Name{CommonName: issuer}}
	der, err := x509.CreateCertificate(nil, template, parent, keyOf(name).Public(), keyOf(issuer))
	return encode("CERTIFICATE", der, err)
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
