"""Files that a program uses as a whole: through `wholeTextFiles`, or through `addFile` and `SparkFiles`."""

from __future__ import annotations

import math
import os
import re
import shutil
from pathlib import Path

from .application import Application
from .refusals import LabError, PartialApi


def find_whole_files(paths: str | os.PathLike[str]) -> list[str]:
    if re.match('(https?|ftp)://', os.fspath(paths)):
        raise LabError(f'Clusterscope does not download files. Download "{paths}" yourself, and use its file name.')
    files = Application.current.files
    return [files.paths_read[split.file] for split in files.split(paths, 1) if split.offset == 0]


def pack_files(paths: list[str], min_partitions: int) -> list[list[str]]:
    """As in Hadoop's CombineFileInputFormat, a partition takes files until it has its share of the bytes."""
    share = max(1, math.ceil(sum(map(os.path.getsize, paths)) / min_partitions))
    partitions: list[list[str]] = []
    size = share
    for path in paths:
        if size >= share:
            partitions.append([])
            size = 0
        partitions[-1].append(path)
        size += os.path.getsize(path)
    return partitions


def read_whole_file(path: str) -> tuple[str, str]:
    data = Path(path).read_bytes()
    if path.endswith('.gz') and data.startswith(b'\x1f\x8b'):
        # Pyodide compiles each module that it imports, which is slow.
        import gzip

        data = gzip.decompress(data)
    text = data.decode(errors='replace')
    Application.current.files.check_encoding(path, text)
    return f'file:{Path(path).as_posix()}', text


def add_file(path: str | os.PathLike[str], recursive: bool) -> str:
    """Puts a file or a folder into the root directory of SparkFiles, and returns its path there."""
    is_folder = os.path.isdir(path)
    if is_folder and not recursive:
        raise LabError(f'"{path}" is a folder. Pass recursive=True to addFile.')
    # The files of a folder are inputs of the run too.
    found = find_whole_files(path)
    source = os.path.abspath(path) if is_folder else found[0]
    target = os.path.join(SparkFiles.getRootDirectory(), os.path.basename(os.path.normpath(path)))
    if not os.path.exists(target):
        try:
            # The page would offer a copy for download, like any file that the program writes.
            os.symlink(source, target, is_folder)
        except OSError:
            # Windows needs a privilege for links.
            (shutil.copytree if is_folder else shutil.copyfile)(source, target)
    return target


class SparkFiles(PartialApi):
    @staticmethod
    def getRootDirectory() -> str:
        return Application.current.added_files_folder.name

    @staticmethod
    def get(filename: str) -> str:
        path = os.path.join(SparkFiles.getRootDirectory(), filename)
        if os.path.isabs(filename) or not os.path.exists(path):
            raise LabError(f'No added file has the name "{filename}". Call sc.addFile first, and omit the folders.')
        return path
