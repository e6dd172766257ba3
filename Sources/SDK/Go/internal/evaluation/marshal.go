package evaluation

import (
	"bytes"
	"database/sql/driver"
	"encoding"
	"encoding/json"
	"reflect"
	"strings"
	"sync"
)

var (
	jsonMarshalerType = reflect.TypeOf((*json.Marshaler)(nil)).Elem()
	textMarshalerType = reflect.TypeOf((*encoding.TextMarshaler)(nil)).Elem()

	// fieldsOfTypes has the result of jsonFields for each reflect.Type.
	fieldsOfTypes sync.Map
)

// isMarshaler reports whether encoding/json would call a method of the value.
func isMarshaler(v reflect.Value) bool {
	t := receiver(v).Type()
	return t.NumMethod() > 0 && (t.Implements(jsonMarshalerType) || t.Implements(textMarshalerType))
}

// receiver returns the value with all methods that encoding/json would see.
func receiver(v reflect.Value) reflect.Value {
	if v.CanAddr() && v.Type().PkgPath() != "" {
		return v.Addr()
	}
	return v
}

// isNullable reports whether a value is a sql.NullString or one of its siblings.
func isNullable(v reflect.Value) bool {
	return v.Type().PkgPath() == "database/sql" && strings.HasPrefix(v.Type().Name(), "Null")
}

// unreadable stands for a value without a JSON form. It is a missing attribute.
type unreadable struct{}

// marshaled returns the decoded JSON form of a marshaler, or the content of a nullable value. It is
// unreadable if the method fails or panics.
func marshaled(v reflect.Value) (decoded any) {
	defer func() { _ = recover() }()
	decoded = unreadable{}
	switch marshaler := receiver(v).Interface().(type) {
	case json.Marshaler:
		if data, err := marshaler.MarshalJSON(); err == nil {
			decoder := json.NewDecoder(bytes.NewReader(data))
			decoder.UseNumber()
			_ = decoder.Decode(&decoded) // An error leaves it unreadable.
		}
	case encoding.TextMarshaler:
		if text, err := marshaler.MarshalText(); err == nil {
			decoded = string(text)
		}
	case driver.Valuer:
		if content, err := marshaler.Value(); err == nil {
			decoded = content
		}
	}
	return decoded
}

type jsonField struct {
	index      []int
	omitsEmpty bool
}

// structMember returns the field that has a name in JSON, or nil.
func structMember(v reflect.Value, name string) any {
	field, ok := jsonFields(v.Type())[name]
	if !ok {
		return nil
	}
	element, err := v.FieldByIndexErr(field.index)
	switch {
	case err != nil || !element.CanInterface() || field.omitsEmpty && isEmpty(element):
		return nil
	case element.CanAddr():
		return element.Addr().Interface()
	default:
		return element.Interface()
	}
}

// jsonFields returns the fields of a struct by their names in JSON, with those of embedded structs.
func jsonFields(t reflect.Type) map[string]jsonField {
	if known, ok := fieldsOfTypes.Load(t); ok {
		return known.(map[string]jsonField)
	}
	type embedded struct {
		t     reflect.Type
		index []int
	}
	fields, seen := map[string]jsonField{}, map[reflect.Type]bool{t: true}
	for queue := []embedded{{t: t}}; len(queue) > 0; queue = queue[1:] {
		for i, parent := 0, queue[0]; i < parent.t.NumField(); i++ {
			field, index := parent.t.Field(i), append(append([]int(nil), parent.index...), i)
			tag, inner := field.Tag.Get("json"), field.Type
			name, options, _ := strings.Cut(tag, ",")
			if inner.Kind() == reflect.Pointer {
				inner = inner.Elem()
			}
			if field.Anonymous && name == "" && inner.Kind() == reflect.Struct {
				if !seen[inner] {
					seen[inner], queue = true, append(queue, embedded{inner, index})
				}
			} else if name = or(name, field.Name); field.IsExported() && tag != "-" && fields[name].index == nil {
				fields[name] = jsonField{index, strings.Contains(options, "omitempty")}
			}
		}
	}
	fieldsOfTypes.Store(t, fields)
	return fields
}

func isEmpty(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Array, reflect.Map, reflect.Slice:
		return v.Len() == 0
	default:
		return v.Kind() != reflect.Struct && v.IsZero()
	}
}
