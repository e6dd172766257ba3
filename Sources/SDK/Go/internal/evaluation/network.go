package evaluation

import (
	"net/netip"
	"strings"
)

// networks is the operator cidr.
type networks []netip.Prefix

func compileNetworks(d *clauseDocument) matcher {
	if prefixes := usable(d, parseNetwork); prefixes != nil {
		return networks(prefixes)
	}
	return nil
}

func (m networks) match(_ *Evaluator, v value) verdict {
	address, ok := parseAddress(v.text)
	if !ok {
		return undecided
	}
	for _, network := range m {
		if network.Contains(address.Unmap()) {
			return holds
		}
	}
	return fails
}

func parseNetwork(v value) (netip.Prefix, bool) {
	text, digits, hasLength := strings.Cut(v.text, "/")
	address, ok := parseAddress(text)
	length := address.BitLen()
	if ok && hasLength {
		length, ok = parseDigits(digits)
	}
	if address.Is4In6() {
		length -= 96
	}
	network, err := address.Unmap().Prefix(length)
	return network, ok && len(digits) <= 3 && err == nil
}

// parseAddress reads an address without a zone. netip.ParseAddr allocates its errors, and accepts
// groups of more than four digits in some versions of Go.
func parseAddress(text string) (netip.Addr, bool) {
	if !strings.Contains(text, ":") {
		octets, ok := parseIPv4(text)
		return netip.AddrFrom4(octets), ok
	}
	var address, tail [16]byte
	left, right, hasGap := strings.Cut(text, "::")
	size, ok := parseGroups(left, &address, !hasGap)
	if !hasGap {
		return netip.AddrFrom16(address), ok && size == len(address)
	}
	tailSize, isTailValid := parseGroups(right, &tail, true)
	copy(address[len(address)-tailSize:], tail[:tailSize])
	return netip.AddrFrom16(address), ok && isTailValid && size+tailSize < len(address)
}

func parseIPv4(text string) (octets [4]byte, ok bool) {
	for i := range octets {
		digits, rest, more := strings.Cut(text, ".")
		number, ok := parseDigits(digits)
		if !ok || number > 255 || hasLeadingZero(digits) || more != (i < len(octets)-1) {
			return octets, false
		}
		octets[i], text = byte(number), rest
	}
	return octets, true
}

// parseGroups reads hexadecimal groups into bytes, and returns how many bytes they fill. The groups
// that end an address can end with an IPv4 address.
func parseGroups(text string, bytes *[16]byte, isEnd bool) (size int, ok bool) {
	for more := text != ""; more; size += 2 {
		var group string
		group, text, more = strings.Cut(text, ":")
		if isEnd && !more && size <= len(bytes)-4 && strings.Contains(group, ".") {
			octets, ok := parseIPv4(group)
			return size + copy(bytes[size:], octets[:]), ok
		}
		number, ok := parseGroup(group)
		if !ok || size == len(bytes) {
			return 0, false
		}
		bytes[size], bytes[size+1] = byte(number>>8), byte(number)
	}
	return size, true
}

func parseGroup(group string) (number int, ok bool) {
	if group == "" || len(group) > 4 {
		return 0, false
	}
	for i := 0; i < len(group); i++ {
		digit := strings.IndexByte("0123456789abcdef0123456789ABCDEF", group[i])
		if digit < 0 {
			return 0, false
		}
		number = number<<4 | digit%16
	}
	return number, true
}
