// The functions of libcurl, which is not linked: load it with `LazyLibrary` first.
#ifndef CCURL_SHIM_H
#define CCURL_SHIM_H

#include <curl/curl.h>
#include <dlfcn.h>

// The null handle is RTLD_DEFAULT, which older C libraries declare only with _GNU_SOURCE.
#define CCURL(name) ((__typeof__(&name))dlsym(NULL, #name))

// In curl 7.81 (Ubuntu 22.04), this option is a macro, which Swift does not import.
#ifdef CURLOPT_SERVER_RESPONSE_TIMEOUT
#undef CURLOPT_SERVER_RESPONSE_TIMEOUT
static const CURLoption CURLOPT_SERVER_RESPONSE_TIMEOUT = CURLOPT_FTP_RESPONSE_TIMEOUT;
#endif

static inline CURLcode ccurl_initialize(void) { return CCURL(curl_global_init)(CURL_GLOBAL_DEFAULT); }

static inline CURL *ccurl_open(void) { return CCURL(curl_easy_init)(); }

static inline void ccurl_close(CURL *handle) { CCURL(curl_easy_cleanup)(handle); }

static inline const char *ccurl_describe(CURLcode code) { return CCURL(curl_easy_strerror)(code); }

static inline struct curl_slist *ccurl_append(struct curl_slist *list, const char *line) {
    return CCURL(curl_slist_append)(list, line);
}

static inline void ccurl_free_list(struct curl_slist *list) { CCURL(curl_slist_free_all)(list); }

static inline CURLcode ccurl_set_text(CURL *handle, CURLoption option, const char *text) {
    return CCURL(curl_easy_setopt)(handle, option, text);
}

static inline CURLcode ccurl_set_number(CURL *handle, CURLoption option, long number) {
    return CCURL(curl_easy_setopt)(handle, option, number);
}

static inline CURLcode ccurl_set_pointer(CURL *handle, CURLoption option, void *pointer) {
    return CCURL(curl_easy_setopt)(handle, option, pointer);
}

static inline CURLcode ccurl_require_tls(CURL *handle) {
    return CCURL(curl_easy_setopt)(handle, CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
}

static inline curl_off_t ccurl_uploaded(CURL *handle) {
    curl_off_t bytes = 0;
    CCURL(curl_easy_getinfo)(handle, CURLINFO_SIZE_UPLOAD_T, &bytes);
    return bytes;
}

static inline curl_off_t ccurl_retry_after(CURL *handle) {
    curl_off_t seconds = 0;
    CCURL(curl_easy_getinfo)(handle, CURLINFO_RETRY_AFTER, &seconds);
    return seconds;
}

static inline CURLcode ccurl_perform(CURL *handle, curl_write_callback write, void *context) {
    CCURL(curl_easy_setopt)(handle, CURLOPT_WRITEFUNCTION, write);
    CCURL(curl_easy_setopt)(handle, CURLOPT_WRITEDATA, context);
    return CCURL(curl_easy_perform)(handle);
}

static inline long ccurl_status(CURL *handle) {
    long status = 0;
    CCURL(curl_easy_getinfo)(handle, CURLINFO_RESPONSE_CODE, &status);
    return status;
}

#endif
