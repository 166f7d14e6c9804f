"""Hands the mrjob jobs of a notebook to Clusterscope's runner. ../notebookJobs.ts describes the data."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any

from pyspark.refusals import LabError

IMPORTS_MRJOB = re.compile(rb'^\s*(from|import)\s+mrjob\b', re.MULTILINE)


class JobResultNeeded(BaseException):
    """Ends the notebook, so that the page can run the job and then start the notebook again with the result."""


class NotebookJobs:
    def __init__(self, settings: dict[str, Any]) -> None:
        self.count = 0
        self.pending: dict[str, Any] | None = None
        self.package_folders: list[str] = [settings['packageFolder']] if settings else []
        self._settings = settings
        self._initial_environment = dict(os.environ)

    def run(self, program: str, arguments: list[str]) -> tuple[str, str]:
        """Returns the job's output, and its messages."""
        self.count += 1
        if 'command' in self._settings:
            return run_job_as_process(self._settings['command'], program, arguments)
        environment = dict(sorted(os.environ.items() - self._initial_environment.items()))
        job = {**describe_job(program, arguments), 'environment': environment}
        finished = self._settings.get('finished', [])
        if self.count > len(finished):
            self.pending = self.pending or job
            raise JobResultNeeded()
        result = finished[self.count - 1]
        if result['job'] != job:
            raise LabError(
                'The page runs the notebook again after each job, but this job’s files or arguments changed between '
                'two runs. Make them independent of the time and of unseeded random numbers.'
            )
        if 'error' in result:
            raise LabError(result['error'])
        return result['output'], result['messages']


def run_job_as_process(command: list[str], program: str, arguments: list[str]) -> tuple[str, str]:
    # Pyodide compiles each module that it imports, which is slow.
    import subprocess

    # With this variable, the command would ignore the working directory that %cd has chosen.
    environment = {name: value for name, value in os.environ.items() if name != 'INIT_CWD'}
    process = subprocess.run([*command, program, *arguments], stdin=subprocess.DEVNULL, capture_output=True, env=environment)
    output, messages = (text.decode(errors='replace') for text in (process.stdout, process.stderr))
    if process.returncode != 0:
        raise LabError(f'The job {program} failed.\n{messages.strip()[-900:]}')
    return output, messages


def list_program_files(program: Path) -> list[Path]:
    """Returns the program, and the files beside it that it names directly or through its modules."""
    found = [program]
    neighbors = sorted(path for path in program.parent.iterdir() if path.is_file())
    for path in found:
        code = path.read_text('utf-8', 'replace') if path.suffix == '.py' else ''
        for other in neighbors:
            is_imported = other.suffix == '.py' and re.search(rf'(?m)^\s*(from|import)\b.*\b{re.escape(other.stem)}\b', code)
            if other not in found and (is_imported or re.search(rf'''['"/]{re.escape(other.name)}['"#]''', code)):
                found.append(other)
    return found


def is_mrjob_program(program: str) -> bool:
    files = list_program_files(Path(program)) if os.path.isfile(program) else []
    return any(IMPORTS_MRJOB.search(path.read_bytes()) for path in files if path.suffix == '.py')


def describe_job(program: str, arguments: list[str]) -> dict[str, Any]:
    """A job on the page has no folders, so the files of an input folder take its place."""
    words: list[str] = []
    for word in arguments:
        children = Path(word).rglob('*') if os.path.isdir(word) else []
        words += sorted(str(path) for path in children if path.is_file()) or [word]
    named = (Path(part) for word in words for part in (word, *re.split('[=,#]', word)) if os.path.isfile(part))
    inputs = list(dict.fromkeys(named))
    if len({path.name for path in inputs}) < len(inputs):
        raise LabError('On the page, the files of a job must have different names, even in different folders.')
    main, *helpers = map(read_file, list_program_files(Path(program)))
    return {'program': main, 'helpers': helpers, 'inputs': list(map(read_file, inputs)), 'arguments': words}


def read_file(path: Path) -> dict[str, str]:
    content = path.read_bytes()
    if path.suffix == '.gz':
        import gzip

        content = gzip.decompress(content)
    return {'name': path.name, 'bytes': content.decode('latin-1')}
