#pragma once

// DAS_HAS_SANITIZER is 1 in builds with the address or thread sanitizer. These builds are slow and
// retain freed memory, so their time and memory measurements are not representative.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define DAS_HAS_SANITIZER 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define DAS_HAS_SANITIZER 1
#endif
#endif
#ifndef DAS_HAS_SANITIZER
#define DAS_HAS_SANITIZER 0
#endif
