/*
 * What dlsym(RTLD_NEXT, ...) does, for a library that must load with any C library. Before glibc 2.34,
 * dlsym is in libdl, which an image may lack. Before 2.36, it finds the oldest version of a function.
 */
#define _GNU_SOURCE
#include "next-function.h"
#include <link.h>
#include <stddef.h>
#include <stdint.h>

/* The bit that marks every version of a symbol but the default one. */
enum { OLD_VERSION = 0x8000 };

struct search {
    const char *name;
    int is_past_us;
    void *found;
};

static const void *table_of(const struct dl_phdr_info *object, const ElfW(Dyn) *entry, ElfW(Sxword) tag)
{
    for (; entry->d_tag != DT_NULL; entry++) {
        ElfW(Addr) address = entry->d_un.d_ptr;
        /* glibc relocates these addresses, and musl does not. */
        if (entry->d_tag == tag)
            return (const void *)(address < object->dlpi_addr ? object->dlpi_addr + address : address);
    }
    return NULL;
}

static int is_same(const char *one, const char *other)
{
    for (; *one && *one == *other; one++, other++) {}
    return *one == *other;
}

/* See "GNU hash" in elf/dl-lookup.c of glibc, or gnu_lookup in ldso/dynlink.c of musl. */
static void *function_in(const struct dl_phdr_info *object, const ElfW(Dyn) *dynamic, const char *name)
{
    const uint32_t *header = table_of(object, dynamic, DT_GNU_HASH);
    const ElfW(Sym) *symbols = table_of(object, dynamic, DT_SYMTAB);
    const ElfW(Half) *versions = table_of(object, dynamic, DT_VERSYM);
    const char *names = table_of(object, dynamic, DT_STRTAB);
    if (!header || header[0] == 0)
        return NULL;
    uint32_t hash = 5381;
    for (const char *letter = name; *letter; letter++)
        hash = hash * 33 + *letter;
    const uint32_t *buckets = header + 4 + header[2] * (sizeof(ElfW(Addr)) / 4), *chain = buckets + header[0];
    for (uint32_t index = buckets[hash % header[0]]; index != 0; index++) {
        const ElfW(Sym) *symbol = symbols + index;
        if (ELF64_ST_TYPE(symbol->st_info) == STT_FUNC && symbol->st_shndx != SHN_UNDEF &&
            !(versions && versions[index] & OLD_VERSION) && is_same(names + symbol->st_name, name))
            return (void *)(object->dlpi_addr + symbol->st_value);
        if (chain[index - header[1]] & 1)
            break;
    }
    return NULL;
}

static int visit(struct dl_phdr_info *object, size_t size, void *data)
{
    struct search *search = data;
    (void)size;
    for (const ElfW(Phdr) *part = object->dlpi_phdr; part < object->dlpi_phdr + object->dlpi_phnum; part++) {
        if (part->p_type != PT_DYNAMIC)
            continue;
        const ElfW(Dyn) *dynamic = (const void *)(object->dlpi_addr + part->p_vaddr);
        if (search->is_past_us)
            search->found = function_in(object, dynamic, search->name);
        search->is_past_us |= dynamic == _DYNAMIC;
    }
    return search->found != NULL;
}

void *next_function(const char *name)
{
    struct search search = { name, 0, NULL };
    dl_iterate_phdr(visit, &search);
    return search.found;
}
