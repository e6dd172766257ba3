/* nghttp2, which reads and writes the frames of HTTP/2. */
#include <nghttp2/nghttp2.h>

/* Since version 1.57, and in the security updates of some earlier ones. */
__attribute__((weak)) void nghttp2_option_set_stream_reset_rate_limit(nghttp2_option *, uint64_t, uint64_t);

/* Leaves the limit of resets to the caller: 33 a second are too few for a proxy. */
static inline void cnghttp2_option_allow_resets(nghttp2_option *option) {
    if (nghttp2_option_set_stream_reset_rate_limit) {
        nghttp2_option_set_stream_reset_rate_limit(option, UINT32_MAX, UINT32_MAX);
    }
}
