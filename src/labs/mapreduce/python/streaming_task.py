"""Runs a Hadoop Streaming script as if it were a new process, in an interpreter that all tasks share."""

# Each run starts a new interpreter, so this module avoids slow imports such as tempfile and shutil.
import io
import json
import os
import sys
import traceback
import types

from written_files import WrittenFiles


class OutputLimitExceeded(BaseException):
    """Not an Exception, so that a script's `except Exception` does not catch it."""


class Input(io.BytesIO):
    """Gives out one line at a time, so that its position tells which line a failed script had reached."""

    def read1(self, size=-1):
        return self.readline(size)

    def close(self):
        pass


class Output(io.BytesIO):
    def __init__(self, max_bytes):
        super().__init__()
        self.max_bytes = max_bytes

    def write(self, data):
        if self.tell() > self.max_bytes:
            raise OutputLimitExceeded()
        return super().write(data)

    def close(self):
        pass


def run_task(argument):
    """The argument and the result are JSON. Standard input and output have one character for each byte."""
    task = json.loads(argument)
    stdin = Input(task["input"].encode("latin-1"))
    stdout, stderr = Output(task["maxBytes"]), Output(task["maxBytes"])
    # This list keeps the streams alive if the script wraps their buffers in new ones.
    streams = [io.TextIOWrapper(buffer, "utf-8", newline="\n", write_through=True) for buffer in (stdin, stdout, stderr)]
    saved_sys = {name: getattr(sys, name) for name in ("stdin", "stdout", "stderr", "argv", "path", "excepthook")}
    saved_main, saved_environment, saved_folder = sys.modules["__main__"], dict(os.environ), os.getcwd()
    failure, written = None, WrittenFiles()
    folder = os.path.realpath("/tmp/task-" + os.urandom(8).hex())
    os.mkdir(folder)
    try:
        os.chdir(folder)
        for file in task["files"]:
            with open(file["name"], "wb") as target:
                target.write(file["bytes"].encode("latin-1"))
        os.environ.update(task["environment"])
        sys.stdin, sys.stdout, sys.stderr = streams
        sys.argv, sys.path = task["argv"], [folder, *sys.path]
        with written:
            run_script(os.path.join(folder, sys.argv[0]))
    except BaseException as error:
        failure = describe_failure(error, folder)
    finally:
        for name, value in saved_sys.items():
            setattr(sys, name, value)
        sys.modules["__main__"] = saved_main
        os.environ.clear()
        os.environ.update(saved_environment)
        os.chdir(saved_folder)
        written_files = written.collect(folder, task["fileLimits"])
        forget_task(folder)
    return json.dumps({
        "output": stdout.getvalue().decode("latin-1"),
        "errorOutput": stderr.getvalue().decode("utf-8", "replace"),
        "bytesRead": stdin.tell(),
        "failure": failure,
        "written": written_files,
    })


def run_script(path):
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    main.__file__ = path
    with open(path, "rb") as source:
        code = compile(source.read(), path, "exec")
    try:
        exec(code, main.__dict__)
    finally:
        if not sys.stdout.closed:
            sys.stdout.flush()


def describe_failure(error, folder):
    """Returns the error and its innermost place in the job's files, or None if the script ended normally."""
    if isinstance(error, SystemExit) and error.code in (None, 0):
        return None
    places = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    if isinstance(error, SyntaxError):
        places.append((error.filename or "", error.lineno))
    path, line = next((place for place in reversed(places) if place[0].startswith((folder, "./"))), ("", None))
    return {
        "type": type(error).__name__,
        "message": error.msg if isinstance(error, SyntaxError) else str(error),
        "file": os.path.basename(path),
        "line": line,
    }


def forget_task(folder):
    """Removes the state that would reach the next task. Standard modules stay loaded, because an import is slow."""
    for name, module in list(sys.modules.items()):
        if name == "fileinput" or (getattr(module, "__file__", None) or "").startswith((folder, "./")):
            del sys.modules[name]
    if "logging" in sys.modules:
        sys.modules["logging"].root.handlers.clear()
    sys.path_importer_cache.pop(folder, None)
    for parent, _, names in os.walk(folder, topdown=False):
        for name in names:
            os.remove(os.path.join(parent, name))
        os.rmdir(parent)
