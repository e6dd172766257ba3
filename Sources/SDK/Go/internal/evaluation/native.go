package evaluation

import (
	"encoding/base64"
	"encoding/json"
	"math"
	"reflect"
	"strconv"
	"time"
	"unicode/utf8"
)

// indirectionsMax ends a cycle of pointers.
const indirectionsMax = 8

var (
	byteType       = reflect.TypeOf(byte(0))
	timeType       = reflect.TypeOf(time.Time{})
	jsonNumberType = reflect.TypeOf(json.Number(""))
	objectType     = reflect.TypeOf(map[string]any(nil))
)

// convert returns the JSON form of an attribute. It does not look into lists and objects, so their
// size and their cycles cost nothing.
func (e *Evaluator) convert(native any) value {
	switch typed := native.(type) {
	case nil:
		return value{}
	case string:
		return e.convertString(typed)
	case bool:
		return booleanValue(typed)
	case int:
		return e.convertInteger(int64(typed))
	case int64:
		return e.convertInteger(typed)
	case float64:
		return numberValue(typed)
	case time.Time:
		return e.convertTime(typed)
	case unreadable:
		e.Unreadable = e.attribute
		return value{}
	case []any, []string:
		e.list = native
		return value{kind: kindList}
	}
	e.list = native
	return e.convertReflected(reflect.ValueOf(native))
}

// convertReflected sets e.list only to the result of a marshaler.
func (e *Evaluator) convertReflected(v reflect.Value) value {
	switch v = indirect(v); {
	case !v.IsValid():
		return value{}
	case v.Type() == timeType && v.CanAddr(): // Interface would copy it to the heap.
		return e.convertTime(*v.Addr().Interface().(*time.Time))
	case v.Type() == timeType:
		return e.convertTime(v.Interface().(time.Time))
	case isMarshaler(v):
		return e.convert(marshaled(v))
	case v.Kind() == reflect.Bool:
		return booleanValue(v.Bool())
	case v.CanInt():
		return e.convertInteger(v.Int())
	case v.CanUint() && v.Uint() < exactMax:
		return numberValue(float64(v.Uint()))
	case v.CanUint():
		return stringValue(borrow(strconv.AppendUint(e.digits[:0], v.Uint(), 10)))
	case v.Kind() == reflect.Float32 && isFinite(v.Float()):
		// float32(0.1) means 0.1, as in JSON, and not 0.10000000149011612.
		number, _ := parseDecimal(borrow(strconv.AppendFloat(e.digits[:0], v.Float(), 'e', -1, 32)))
		return numberValue(number)
	case v.CanFloat():
		return numberValue(v.Float())
	case v.Type() == jsonNumberType:
		return convertJSONNumber(v.String())
	case v.Kind() == reflect.String:
		return e.convertString(v.String())
	case v.Kind() == reflect.Slice && v.Type().Elem() == byteType:
		return stringValue(base64.StdEncoding.EncodeToString(v.Bytes()))
	case v.Kind() == reflect.Slice || v.Kind() == reflect.Array:
		return value{kind: kindList}
	case isNullable(v):
		return e.convert(marshaled(v))
	default:
		return value{kind: kindObject}
	}
}

func (e *Evaluator) convertString(text string) value {
	if !utf8.ValidString(text) {
		e.abort(invalidUnicode)
		return value{}
	}
	return stringValue(text)
}

func (e *Evaluator) convertInteger(integer int64) value {
	if -exactMax < integer && integer < exactMax {
		return numberValue(float64(integer))
	}
	return stringValue(e.digitsOf(integer))
}

func convertJSONNumber(text string) value {
	if isLongInteger(text) {
		return stringValue(text)
	}
	number, ok := parseDecimal(text)
	if !ok && !math.IsInf(number, 0) {
		return value{}
	}
	return numberValue(number)
}

func (e *Evaluator) convertTime(t time.Time) value {
	if e.readsTime {
		return numberValue(float64(t.UnixMilli()))
	}
	return stringValue(borrow(t.UTC().AppendFormat(e.digits[:0], "2006-01-02T15:04:05.000Z")))
}

// convertMember returns the value of an object's member. The cases avoid the allocations of
// reflection for common maps.
func (e *Evaluator) convertMember(object any, key string) value {
	switch object := object.(type) {
	case map[string]string:
		if text, ok := object[key]; ok {
			return e.convertString(text)
		}
	case map[string]bool:
		if b, ok := object[key]; ok {
			return booleanValue(b)
		}
	case map[string]int:
		if integer, ok := object[key]; ok {
			return e.convertInteger(int64(integer))
		}
	case map[string]float64:
		if number, ok := object[key]; ok {
			return numberValue(number)
		}
	default:
		return e.convert(member(object, key))
	}
	return value{}
}

// member returns the element of a map with string keys, the field of a struct, or nil.
func member(object any, key string) any {
	switch object := object.(type) {
	case map[string]any:
		return object[key]
	case map[any]any: // From YAML and session stores.
		return object[key]
	case unreadable:
		return object
	}
	v := indirect(reflect.ValueOf(object))
	switch {
	case v.IsValid() && isMarshaler(v):
		return member(marshaled(v), key)
	case v.Kind() == reflect.Struct:
		return structMember(v, key)
	case v.Kind() != reflect.Map:
		return nil
	case v.Type().Key().Kind() != reflect.String:
		return unreadable{}
	}
	if v.CanConvert(objectType) {
		return v.Convert(objectType).Interface().(map[string]any)[key]
	}
	if element := v.MapIndex(reflect.ValueOf(key).Convert(v.Type().Key())); element.IsValid() {
		return element.Interface()
	}
	return nil
}

// isNil reports whether an attribute is null in JSON. A nil slice or map is only empty.
func isNil(native any) bool {
	v := reflect.ValueOf(native)
	return native == nil || v.Kind() == reflect.Pointer && v.IsNil()
}

// indirect follows pointers and interfaces. Its result is invalid if they lead nowhere.
func indirect(v reflect.Value) reflect.Value {
	for i := 0; i < indirectionsMax; i++ {
		if v.Kind() != reflect.Pointer && v.Kind() != reflect.Interface {
			return v
		}
		v = v.Elem()
	}
	return reflect.Value{}
}

// anyElement returns the verdict "any of" for the elements of e.list.
func (e *Evaluator) anyElement(m matcher) verdict {
	list := e.list
	elements := indirect(reflect.ValueOf(list))
	count := elements.Len()
	if count == 0 {
		return fails
	}
	texts, _ := list.([]string)
	natives, _ := list.([]any)
	result := undecided
	for i := 0; i < count && result != holds; i++ {
		var element value
		switch {
		case texts != nil:
			element = e.convertString(texts[i])
		case natives != nil:
			element = e.convert(natives[i])
		default:
			element = e.convertReflected(elements.Index(i))
		}
		if element.kind == kindObject {
			e.Unreadable = e.attribute
		}
		result = result.or(m.match(e, element))
	}
	e.list = list // An element can have replaced it.
	return result
}
