"""Runs a PySpark program once. ../pythonRequest.ts describes the request and the reply."""

from __future__ import annotations

import builtins
import contextlib
import gc
import io
import json
import os
import shutil
import sys
import tempfile
import traceback
import types
from pathlib import Path
from typing import Any, Iterator, TextIO

from notebook_cells import is_notebook, run_notebook
from notebook_jobs import JobResultNeeded, NotebookJobs
from pyspark import SparkContext
from pyspark.application import Application
from pyspark.hashing import stable_hash
from pyspark.recorder import Recorder
from pyspark.refusals import LabError, explain_failed_import
from pyspark.sql import SparkSession

RUNTIME_FOLDER = os.path.dirname(os.path.abspath(__file__))
INPUT_FILE_TIME = 1_000_000_000
MEMORY_RESERVE_BYTES = 4_000_000


class OutputLimitExceeded(BaseException):
    """Not an Exception, so that the program's `except Exception` does not catch it."""


class RecordedOutput(io.TextIOBase):
    """Records the printed text, and passes it on to the terminal if there is one. A terminal takes any amount."""

    encoding = 'utf-8'

    def __init__(self, recorder: Recorder, terminal: TextIO | None, max_characters: int) -> None:
        self.recorder = recorder
        self.terminal = terminal
        self.remaining = max_characters

    def write(self, text: str) -> int:
        if not isinstance(text, str):
            raise TypeError(f'write() argument must be str, not {type(text).__name__}')
        if self.remaining > 0:
            self.recorder.add_output(text[: self.remaining])
        self.remaining -= len(text)
        if self.remaining < 0 and not self.terminal:
            raise OutputLimitExceeded()
        return self.terminal.write(text) if self.terminal else len(text)

    def reconfigure(self, **_settings: object) -> None:
        """The output is always UTF-8 and unbuffered."""

    def flush(self) -> None:
        if self.terminal:
            self.terminal.flush()


def write_input_file(folder: str, name: str, content: bytes) -> None:
    path = Path(folder, *(part for part in name.split('/') if part != '..'))
    path.parent.mkdir(parents=True, exist_ok=True)
    # A scenario holds the decompressed text of a .gz file.
    if name.endswith('.gz'):
        import gzip

        content = gzip.compress(content, mtime=0)
    path.write_bytes(content)
    # Any change by the program now gives the file a later time, even if the clock is coarse.
    os.utime(path, (INPUT_FILE_TIME, INPUT_FILE_TIME))


@contextlib.contextmanager
def folder_with_files(files: list[dict[str, str]], keeps_output: bool) -> Iterator[None]:
    """Makes a temporary folder with a scenario's input files the working directory."""
    previous, folder = os.getcwd(), tempfile.mkdtemp(prefix='clusterscope-files-')
    try:
        for file in files:
            write_input_file(folder, file['name'], file['bytes'].encode('latin-1'))
        os.chdir(folder)
        yield
    finally:
        os.chdir(previous)
        times = (path.stat().st_mtime for path in Path(folder).rglob('*') if path.is_file())
        if keeps_output and any(time != INPUT_FILE_TIME for time in times):
            print(f'The files that the program wrote are in {folder}', file=sys.stderr)
        else:
            shutil.rmtree(folder, ignore_errors=True)


@contextlib.contextmanager
def collecting_written_files(reply: dict[str, Any], limits: dict[str, int]) -> Iterator[None]:
    # Only the page has this module, which is sandbox/python/written_files.py.
    from written_files import WrittenFiles

    folder, written = os.getcwd(), WrittenFiles()
    try:
        with written:
            yield
    finally:
        reply['writtenFiles'] = written.collect(folder, limits)


def execute(source: str, path: str, arguments: list[str], jobs: NotebookJobs) -> None:
    program = types.ModuleType('__main__')
    # As in the pyspark shell, `sc` and `spark` already exist.
    sc = SparkContext._predefined()
    vars(program).update(
        __file__=path, __builtins__={**vars(builtins), 'hash': stable_hash}, sc=sc, spark=SparkSession(sc)
    )
    saved = sys.modules['__main__'], sys.argv, sys.path
    sys.modules['__main__'] = program
    sys.argv = [path, *arguments]
    # The runtime comes first, so that an installed PySpark cannot replace it.
    sys.path = [RUNTIME_FOLDER, *jobs.package_folders, os.path.dirname(os.path.abspath(path)), *sys.path]
    reserve = bytearray(MEMORY_RESERVE_BYTES)
    try:
        if is_notebook(source):
            run_notebook(source, path, vars(program), jobs)
        else:
            exec(compile(source, path, 'exec', dont_inherit=True), vars(program))
    except SystemExit as stop:
        if stop.code not in (None, 0):
            raise
    except MemoryError as error:
        # The reply with the program's output needs memory too.
        del reserve
        traceback.clear_frames(error.__traceback__)
        vars(program).clear()
        raise
    finally:
        sys.modules['__main__'], sys.argv, sys.path = saved
        # Many programs never close their files. The garbage collector may drop a file's buffer without writing it.
        for file in (item for item in gc.get_objects() if type(item) in (io.TextIOWrapper, io.BufferedWriter)):
            with contextlib.suppress(OSError, ValueError):
                file.flush()


def describe_error(error: BaseException, path: str) -> dict[str, Any]:
    lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == path]
    line = lines[-1] if lines else None
    reason = f'{type(error).__name__}: {error}' if str(error) else type(error).__name__
    if isinstance(error, SyntaxError) and error.filename == path:
        line, reason = error.lineno, f'{type(error).__name__}: {error.msg}'
    elif isinstance(error, SystemExit):
        reason = f'The program called exit({error.code!r}).'
    elif isinstance(error, LabError):
        reason = str(error)
    elif isinstance(error, ImportError):
        reason = explain_failed_import(error) or reason
    elif isinstance(error, FileNotFoundError) and Application.current.files.scenario_files is not None:
        reason += '. The program has only its input files, and none of the folders of your computer or Colab.'
    elif isinstance(error, MemoryError):
        reason = 'The program uses too much memory.'
    elif hasattr(error, 'spark_operation'):
        reason += f' (while a task computes {error.spark_operation})'
    # If a library function such as `int` failed in a task, the traceback has only the line of the action.
    if not getattr(error, 'spark_is_in_program', True):
        line = error.spark_line
    return {'reason': reason, 'line': line}


def record(request_json: str) -> str:
    request = json.loads(request_json)
    path, files = request['path'], request.get('files')
    recorder = Recorder(path, request['limits'])
    application = Application.start(recorder, request['parallelism'], files and [file['name'] for file in files])
    has_terminal = request['hasTerminal']
    output = RecordedOutput(recorder, sys.stdout if has_terminal else None, request['maxOutputCharacters'])
    jobs = NotebookJobs(request.get('notebookJobs', {}))
    reply: dict[str, Any] = {}
    try:
        with contextlib.ExitStack() as stack:
            if files is not None:
                stack.enter_context(folder_with_files(files, keeps_output=has_terminal))
            if 'writtenFileLimits' in request:
                stack.enter_context(collecting_written_files(reply, request['writtenFileLimits']))
            stack.enter_context(contextlib.redirect_stdout(output))
            stack.enter_context(contextlib.redirect_stderr(sys.stderr if has_terminal else output))
            execute(request['source'], path, request['arguments'], jobs)
    except JobResultNeeded:
        pass  # The reply has the pending job.
    except (Exception, SystemExit, OutputLimitExceeded, KeyboardInterrupt) as error:
        # In the page, the time limit raises KeyboardInterrupt. In a terminal, the user has pressed Ctrl+C.
        if has_terminal and isinstance(error, KeyboardInterrupt):
            raise
        reply['error'] = describe_error(error, path)
    reply.update(recorder.finish(), filesRead=application.files.paths_read, jobCount=jobs.count, pendingJob=jobs.pending)
    return json.dumps(reply)


if __name__ == '__main__':
    request_path, reply_path = map(Path, sys.argv[1:])
    reply_path.write_text(record(request_path.read_text(encoding='utf-8')))
