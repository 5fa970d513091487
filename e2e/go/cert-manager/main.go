// What cert-manager does with manifests for a DNS-01 challenge, by its own library and without a
// Kubernetes: checks them against its custom resource definitions, and proves again and again that
// the names of the Certificate are ours. It has nobody issue one.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/cert-manager/cert-manager/pkg/acme/webhook/apis/acme/v1alpha1"
	certmanager "github.com/cert-manager/cert-manager/pkg/apis/certmanager/v1"
	"github.com/cert-manager/cert-manager/pkg/issuer/acme/dns/rfc2136"
	"github.com/cert-manager/cert-manager/pkg/issuer/acme/dns/util"
	core "k8s.io/api/core/v1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
	listers "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

// cert-manager itself waits for 5 seconds, and longer each time.
const untilNextTry = 100 * time.Millisecond

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: solver MANIFESTS NAMESERVER TIMES\n" +
			"  NAMESERVER  host:port where cert-manager looks whether the world can see the proof")
	}
	times, err := strconv.Atoi(os.Args[3])
	check(err)
	wanted := read(os.Args[1])
	solver := rfc2136.New(rfc2136.WithSecretsLister(wanted.secrets))
	check(solver.Initialize(nil, nil))
	failures := 0
	for range times {
		for _, name := range wanted.certificate.Spec.DNSNames {
			challenge := wanted.challenge(name, os.Args[2])
			failures += try(func() error { return solver.Present(challenge) })
			failures += try(func() error { return visible(challenge, os.Args[2]) })
			failures += try(func() error { return solver.CleanUp(challenge) })
		}
	}
	fmt.Printf("%d times %v, %d tries more\n", times, wanted.certificate.Spec.DNSNames, failures)
}

// manifests is what a file of them asks for.
type manifests struct {
	certificate certmanager.Certificate
	issuer      certmanager.Issuer
	secrets     listers.SecretLister
}

func read(file string) manifests {
	in, err := os.Open(file)
	check(err)
	secrets := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	found := manifests{secrets: listers.NewSecretLister(secrets)}
	documents := yaml.NewYAMLOrJSONDecoder(in, 4096)
	for {
		var object unstructured.Unstructured
		err := documents.Decode(&object.Object)
		if errors.Is(err, io.EOF) {
			return found
		}
		check(err)
		switch object.GetKind() {
		case "Secret":
			var secret core.Secret
			convert(object, &secret)
			secret.Data = map[string][]byte{}
			for key, value := range secret.StringData {
				secret.Data[key] = []byte(value)
			}
			check(secrets.Add(&secret))
		case "Issuer":
			validate(object)
			convert(object, &found.issuer)
		case "Certificate":
			validate(object)
			convert(object, &found.certificate)
		default:
			log.Fatalf("%s: unexpected kind %q", file, object.GetKind())
		}
	}
}

func convert(object unstructured.Unstructured, to any) {
	check(runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, to, true))
}

// challenge is one that nobody has seen yet. That of a wildcard is for the name that it is below (RFC 8555 7.1.3).
func (m manifests) challenge(name, nameserver string) *v1alpha1.ChallengeRequest {
	name = strings.TrimPrefix(name, "*.")
	config, err := json.Marshal(m.issuer.Spec.ACME.Solvers[0].DNS01.RFC2136)
	check(err)
	fqdn, err := util.DNS01LookupFQDN(context.Background(), name, false)
	check(err)
	zone, err := util.FindZoneByFqdn(context.Background(), fqdn, []string{nameserver})
	check(err)
	return &v1alpha1.ChallengeRequest{
		DNSName:           name,
		ResolvedFQDN:      fqdn,
		ResolvedZone:      zone,
		Key:               rand.Text(),
		ResourceNamespace: m.issuer.Namespace,
		Config:            &apiextensions.JSON{Raw: config},
	}
}

func visible(challenge *v1alpha1.ChallengeRequest, nameserver string) error {
	found, err := util.PreCheckDNS(context.Background(), challenge.ResolvedFQDN, challenge.Key, []string{nameserver}, false)
	if err == nil && !found {
		err = errors.New(nameserver + " does not have it yet")
	}
	return err
}

// try does something until it succeeds and returns how often it did not.
func try(deed func() error) int {
	for failures := 0; ; failures++ {
		err := deed()
		if err == nil {
			return failures
		}
		log.Print(err)
		time.Sleep(untilNextTry)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
