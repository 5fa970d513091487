package main

import (
	_ "embed"
	"log"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// They are in the library's module, but in none of its packages.
//
//go:generate go mod download github.com/cert-manager/cert-manager
//go:generate sh -c "cat $(go list -m -f {{.Dir}} github.com/cert-manager/cert-manager)/deploy/crds/cert-manager.io_[ci]*s.yaml >definitions.yaml"
//go:embed definitions.yaml
var definitions string

// validate ends the program if an API server with cert-manager's definitions would refuse the object or drop a field of it.
func validate(object unstructured.Unstructured) {
	props := definition(object.GetKind(), object.GroupVersionKind().Version)
	validator, _, err := validation.NewSchemaValidator(props)
	check(err)
	if wrong := validation.ValidateCustomResource(nil, object.Object, validator); len(wrong) > 0 {
		log.Fatalf("%s %s: %v", object.GetKind(), object.GetName(), wrong.ToAggregate())
	}
	structural, err := schema.NewStructural(props)
	check(err)
	unknown := pruning.PruneWithOptions(object.Object, structural, true, schema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	if len(unknown) > 0 {
		log.Fatalf("%s %s: unknown fields %v", object.GetKind(), object.GetName(), unknown)
	}
}

func definition(kind, version string) *apiextensions.JSONSchemaProps {
	documents := yaml.NewYAMLOrJSONDecoder(strings.NewReader(definitions), 4096)
	for {
		var found apiextensionsv1.CustomResourceDefinition
		if err := documents.Decode(&found); err != nil {
			log.Fatalf("no definition of %s %s: %v", kind, version, err)
		}
		for _, served := range found.Spec.Versions {
			if found.Spec.Names.Kind == kind && served.Name == version {
				var props apiextensions.JSONSchemaProps
				check(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(served.Schema.OpenAPIV3Schema, &props, nil))
				return &props
			}
		}
	}
}
