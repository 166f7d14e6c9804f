"""The calls with which Colab notebooks get their files. The folder has no __init__.py, so it hides no other package."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

from pyspark.application import Application


def skip(call: str) -> None:
    recorder = Application.current.recorder
    recorder.add_skipped_command(call, recorder.current_line())


def upload() -> dict[str, bytes]:
    """In the page, the input files take the place of the uploaded files."""
    names = Application.current.files.scenario_files
    if not names:
        skip('files.upload()')
    return {name: Path(name).read_bytes() for name in names or []}


drive = SimpleNamespace(mount=lambda *_arguments, **_options: skip('drive.mount()'))
files = SimpleNamespace(upload=upload, download=lambda _name: skip('files.download()'))
