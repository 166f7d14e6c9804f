"""Runs the cells of a notebook. ../notebook.ts has joined them into one program, with a comment before each cell."""

from __future__ import annotations

import ast
import re
from typing import Any

from pyspark.application import Application

CELL_MARKER = re.compile(r'# %% Cell (\d+)')
# Databricks names the language of a whole cell with one percent sign.
CELL_COMMAND = re.compile(r'%%\w+|%(sql|md|sh|fs|scala|r)\b')
LINE_COMMAND = re.compile(r'([\w.,()\[\] ]+=\s*)?[!%]|(pip3?|conda|cd|ls|cat|mkdir|rm) +[^\s=(]|\?|[\w.]+\?+$')
TIMED_STATEMENT = re.compile(r'([\w.,()\[\] ]+=\s*)?%time\s+(\S.*)')


def is_notebook(source: str) -> bool:
    return any(map(CELL_MARKER.fullmatch, source.split('\n')))


def display(*values: object) -> None:
    for value in values:
        print(format_value(value))


def format_value(value: object) -> str:
    # An address would make two runs of the same program differ.
    return re.sub(r' at 0x[0-9a-fA-F]+>', '>', repr(value))


def run_notebook(source: str, path: str, variables: dict[str, Any]) -> None:
    variables['display'] = display
    lines = source.split('\n')
    starts = [index for index, line in enumerate(lines) if index == 0 or CELL_MARKER.fullmatch(line)]
    for start, end in zip(starts, [*starts[1:], len(lines)]):
        marker = CELL_MARKER.fullmatch(lines[start])
        # Empty lines replace the earlier cells, so that all line numbers refer to the whole program.
        cell = [''] * start + lines[start:end]
        if apply_cell_command(cell, start + bool(marker)):
            value = run_cell(cell, path, variables)
            if value is not None:
                print(f'Out[{marker[1] if marker else 0}]: {format_value(value)}')


def apply_cell_command(cell: list[str], start: int) -> bool:
    """Removes a command such as %%time or %%bash from the cell. Returns whether the rest is Python that must run."""
    index = next((index for index in range(start, len(cell)) if cell[index].strip()), None)
    if index is None:
        return False
    if not CELL_COMMAND.match(cell[index]):
        # Jupyter removes the indentation of the first line from all lines.
        indentation = cell[index][: -len(cell[index].lstrip())]
        cell[:] = [line.removeprefix(indentation) for line in cell]
        return True
    command, *arguments = cell[index].split()
    if command in ('%%writefile', '%%file') and arguments:
        with open(arguments[-1].strip('\'"'), 'a' if '-a' in arguments else 'w', encoding='utf-8') as file:
            file.write('\n'.join(cell[index + 1 :]).rstrip('\n') + '\n')
        return False
    is_python = command in ('%%time', '%%capture')
    description = f'{command} (its cell ran)' if is_python else f'{command} with its whole cell'
    Application.current.recorder.add_skipped_command(description, index + 1)
    cell[index] = ''
    return is_python


def parse_cell(cell: list[str], path: str) -> ast.Module:
    """Only a line that Python refuses can be a command, because % and ! also occur in strings and long expressions."""
    while True:
        try:
            return ast.parse('\n'.join(cell), path)
        except SyntaxError as error:
            index = (error.lineno or 0) - 1
            if not 0 <= index < len(cell) or not LINE_COMMAND.match(cell[index].strip()):
                raise
        remove_line_command(cell, index)


def remove_line_command(cell: list[str], index: int) -> None:
    line = cell[index]
    indentation, timed = line[: -len(line.lstrip())], TIMED_STATEMENT.match(line.strip())
    description = '%time (its statement ran)' if timed else line.strip(' \t\\')
    Application.current.recorder.add_skipped_command(description, index + 1)
    cell[index] = indentation + (f'{timed[1] or ""}{timed[2]}' if timed else 'pass')
    while not timed and line.endswith('\\') and index + 1 < len(cell):
        index += 1
        line, cell[index] = cell[index], ''


def run_cell(cell: list[str], path: str, variables: dict[str, Any]) -> object:
    """Returns the value of the last statement, if that is an expression without a semicolon after it."""
    module = parse_cell(cell, path)
    last = module.body.pop() if module.body and isinstance(module.body[-1], ast.Expr) else None
    exec(compile(module, path, 'exec', dont_inherit=True), variables)
    if last is None:
        return None
    value = eval(compile(ast.Expression(last.value), path, 'eval', dont_inherit=True), variables)
    rest_of_line = cell[last.end_lineno - 1].encode()[last.end_col_offset :]
    return None if rest_of_line.lstrip().startswith(b';') else value
