# Prints the renames and writes on the file system of /disk, as JSON lines. The first line is `ready`.
# Only writes to files whose names end in one of the arguments are printed.
#
# One mark of fanotify(7) covers a whole file system. inotify would have to read every folder at
# each boot, and would miss the first files of a new one. fatrace does not print a rename's new name.
import ctypes, json, os, struct, sys, time

MODIFY, MOVED_FROM, MOVED_TO, ON_FOLDER = 0x2, 0x40, 0x80, 0x40000000
UNLIMITED_QUEUE, REPORT_FOLDER_AND_NAME, MARK_ADD, MARK_FILE_SYSTEM = 0x10, 0xC00, 0x1, 0x100
EVENT = struct.Struct('IBBHQii')
# The header of an event's record, and the id of the file system.
BEFORE_HANDLE = 12
# Meanwhile the kernel merges the writes to one file.
PAUSE_S = 0.002

libc = ctypes.CDLL(None, use_errno=True)


def must(result):
    if result < 0:
        sys.exit(f'fanotify: {os.strerror(ctypes.get_errno())}')
    return result


def events_in(data):
    while data:
        length, _, _, header, mask, _, pid = EVENT.unpack_from(data)
        record, data = data[header + BEFORE_HANDLE:length], data[length:]
        end = 8 + struct.unpack_from('I', record)[0]
        yield mask, pid, record[:end], record[end:].split(b'\0')[0].decode(errors='replace')


def folder_of(handle):
    """The path on the disk. None if the folder has been deleted."""
    opened = libc.open_by_handle_at(disk, handle, os.O_PATH)
    if opened < 0:
        return None
    path = os.readlink(f'/proc/self/fd/{opened}')
    os.close(opened)
    return path.removeprefix('/disk')


endings = tuple(sys.argv[1:])
disk = os.open('/disk', os.O_RDONLY)
queue = must(libc.fanotify_init(UNLIMITED_QUEUE | REPORT_FOLDER_AND_NAME, os.O_RDONLY))
wanted = MOVED_FROM | MOVED_TO | ON_FOLDER | (MODIFY if endings else 0)
must(libc.fanotify_mark(queue, MARK_ADD | MARK_FILE_SYSTEM, ctypes.c_uint64(wanted), disk, None))
print('ready', flush=True)

# An overlay file system creates and deletes by renames from its work folder. No service has asked for those.
in_overlay = set()
while True:
    data = os.read(queue, 65536)
    at = time.time() * 1000
    for mask, pid, handle, name in events_in(data):
        changes = ['written'] if mask & MODIFY and name.endswith(endings) else []
        if mask & MOVED_TO and pid not in in_overlay:
            changes.append('renamed')
        if mask & MOVED_TO:
            in_overlay.discard(pid)
        if mask & MOVED_FROM and name.startswith('#') and (folder_of(handle) or '').endswith('/work/work'):
            in_overlay.add(pid)
        folder = folder_of(handle) if changes else None
        for change in [] if folder is None else changes:
            print(json.dumps({'at': at, 'change': change, 'path': f'{folder}/{name}'}))
    sys.stdout.flush()
    time.sleep(PAUSE_S)
