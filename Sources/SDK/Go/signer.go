package bandera

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"strings"
	"unicode/utf8"

	"bandera.example/sdk/internal/evaluation"
)

const signatureBytesMax = 16 << 10

// A ContextSigner signs the context of a signed-in user, for a web page or an app whose token requires
// signed contexts. It is safe for concurrent use.
type ContextSigner struct {
	sign func(text []byte) []byte // A function, so that printing the signer does not show its key.
}

// NewContextSigner returns a signer for the content of the PEM file that the command
// 'bandera token create --context-key' writes. It fails with [ErrInvalidConfig].
func NewContextSigner(keyPEM []byte) (*ContextSigner, error) {
	if block, _ := pem.Decode(keyPEM); block != nil {
		parsed, _ := x509.ParsePKCS8PrivateKey(block.Bytes) // Nil after an error.
		if key, ok := parsed.(ed25519.PrivateKey); ok {
			return &ContextSigner{func(text []byte) []byte { return ed25519.Sign(key, text) }}, nil
		}
	}
	return nil, invalid("cannot sign contexts", errors.New("use the Ed25519 key that 'bandera token create --context-key' writes"))
}

// Sign returns a signature that covers an environment, such as "acme/production", and the five fields
// of a user. If rules use attributes, call [ContextSigner.SignAttributes]. Both fail with
// [ErrInvalidContext], such as for a field with a line break.
func (s *ContextSigner) Sign(environment string, user EvaluationContext) (string, error) {
	return s.signLines(environment, user)
}

// SignAttributes returns a signature that also covers the attributes, and contains them. The device
// cannot add, change or omit an attribute, except the unsigned ones.
func (s *ContextSigner) SignAttributes(environment string, user EvaluationContext, unsigned ...string) (string, error) {
	document, err := evaluation.SignedAttributes(user.Attributes, unsigned)
	if err != nil {
		return "", cannotSign(err)
	}
	encoded := base64.RawURLEncoding.EncodeToString(document)
	signature, err := s.signLines(environment, user, encoded)
	if err != nil {
		return "", err
	}
	if signature = encoded + "." + signature; len(signature) > signatureBytesMax {
		return "", cannotSign(errors.New("the signature exceeds 16 KiB; remove large attributes, or name them as unsigned"))
	}
	return signature, nil
}

func (s *ContextSigner) signLines(environment string, user EvaluationContext, more ...string) (string, error) {
	if !environmentForm.MatchString(environment) {
		return "", cannotSign(errors.New("the environment must have the form acme/production"))
	}
	user = user.withFields()
	lines := append([]string{environment, user.TargetingKey, user.Company, user.Plan, user.Role, user.Region}, more...)
	text := strings.Join(lines, "\n")
	if strings.Count(text, "\n") >= len(lines) || !utf8.ValidString(text) {
		return "", cannotSign(errors.New("a field has a line break, or is not valid UTF-8"))
	}
	return hex.EncodeToString(s.sign([]byte(text))), nil
}

func cannotSign(cause error) *Error {
	return newError(ErrInvalidContext, "cannot sign the context", cause)
}
