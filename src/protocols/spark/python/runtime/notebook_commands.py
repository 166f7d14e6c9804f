"""The commands of a notebook that take effect: %cd, %env, and the start of an mrjob job."""

from __future__ import annotations

import glob
import os
import re
import sys
from typing import Any, NamedTuple

from notebook_jobs import NotebookJobs, is_mrjob_program
from pyspark.application import Application
from pyspark.refusals import LabError

SUPPORTED_COMMAND = re.compile(r'%?cd\b|%(set_)?env\b|%run\b|!\s*(time +)?(python[\d.]*\s|\{sys\.executable\}|\./\S+\.py\b)')
INTERPRETER = re.compile(r'(%run|!\s*(time +)?(python[\d.]*|\{sys\.executable\})?)\s*(-[uB]\s+)*')
SHELL_TOKEN = re.compile(r'''(?P<operator>2>&1|2?>>?|[<|;&`]+)|#.*|(?P<word>(?:[^\s'"<>|;&`]|'[^']*'|"[^"]*")+)|\S''')
CLUSTER_RUNNER = re.compile(r' (-r ?|--runner[ =])(hadoop|emr|dataproc|spark)\b')
VARIABLE = re.compile(r'\$?\{([^{}]+)\}|\$(\w+)')


class ShellCommand(NamedTuple):
    words: list[str]
    redirections: dict[str, str]
    unsupported: list[str]


class OutputLines(list):
    """The value of `lines = !command`, with the attributes that it has in IPython."""

    n = property('\n'.join)
    s = property(' '.join)


class NotebookCommands:
    def __init__(self, jobs: NotebookJobs) -> None:
        self._jobs = jobs
        self._previous_folder = os.getcwd()
        self._has_missed_folder = False

    def run(self, command: str, is_assigned: bool) -> object:
        """A call of this method replaces the line of a command that matches SUPPORTED_COMMAND."""
        caller = sys._getframe(1)
        variables = {**caller.f_globals, **caller.f_locals}
        name, *rest = command.split(maxsplit=1)
        if name in ('%env', '%set_env'):
            return access_environment(expand_variables(''.join(rest), variables))
        if name in ('%cd', 'cd'):
            return self._change_folder(command, expand_variables(''.join(rest), variables))
        interpreter = INTERPRETER.match(command)
        shell = parse_shell_command(expand_variables(command[interpreter.end() :], variables)) if interpreter else None
        if shell and shell.words and is_mrjob_program(shell.words[0]) and not CLUSTER_RUNNER.search(' '.join(shell.words)):
            return self._run_job(shell, is_assigned)
        is_missing = shell and shell.words and shell.words[0].endswith('.py') and not os.path.exists(shell.words[0])
        skip(f'(no such file) {command}' if is_missing else command)
        if is_assigned:
            raise LabError(f'The command {command} has no output to assign, because it does not start an mrjob job.')
        return None

    def _change_folder(self, command: str, argument: str) -> None:
        path = re.sub(r'^-q\b\s*', '', argument).strip('\'"').replace('\\ ', ' ')
        folder = self._previous_folder if path == '-' else os.path.expanduser(path or '~')
        # Jupyter also goes on. Many notebooks change to a folder that exists only in Colab.
        if not os.path.isdir(folder):
            self._has_missed_folder = True
            return skip(f'(no such folder) {command}')
        # The way back from a folder that was never entered would lead out of the notebook's folder.
        if self._has_missed_folder and (path == '-' or os.path.normpath(path).startswith('..')):
            return skip(f'(after a skipped %cd) {command}')
        self._previous_folder = os.getcwd()
        os.chdir(folder)

    def _run_job(self, shell: ShellCommand, is_assigned: bool) -> OutputLines | None:
        if shell.unsupported:
            raise LabError(
                f'Clusterscope has no shell, so a job’s command cannot contain {shell.unsupported[0]}. '
                'Add > FILE to the command, and read that file in Python.'
            )
        program, *arguments = shell.words
        targets = shell.redirections
        output, messages = self._jobs.run(program, [*arguments, *([targets['<']] if '<' in targets else [])])
        messages = redirect(messages, targets, '2>')
        output = redirect(output, targets, '>')
        sys.stderr.write(messages)
        if is_assigned:
            return OutputLines(output.splitlines())
        sys.stdout.write(output)
        return None


def skip(description: str) -> None:
    recorder = Application.current.recorder
    recorder.add_skipped_command(description, recorder.current_line())


def expand_variables(text: str, variables: dict[str, Any]) -> str:
    """As in IPython, $name and {expression} are Python values. Other names are environment variables."""

    def evaluate(match: re.Match[str]) -> str:
        expression = match[1] or match[2]
        try:
            return str(eval(expression, variables))
        except (NameError, SyntaxError):
            return os.environ.get(expression, match[0]) if match[0].startswith('$') else match[0]

    return VARIABLE.sub(evaluate, text)


def access_environment(argument: str) -> object:
    if not argument:
        return dict(os.environ)
    name, *value = re.split(r'\s*=\s*|\s+', argument, maxsplit=1)
    if value:
        os.environ[name] = value[0]
        print(f'env: {name}={value[0]}')
        return None
    if name not in os.environ:
        raise LabError(f'The environment has no variable {name}.')
    return os.environ[name]


def parse_shell_command(text: str) -> ShellCommand:
    command, operator = ShellCommand([], {}, []), None
    for token in SHELL_TOKEN.finditer(text):
        if token['word']:
            word = re.sub(r'''(['"])(.*?)\1''', r'\2', token['word'])
            if operator:
                command.redirections[operator], operator = word, None
            else:
                command.words.extend((sorted(glob.glob(word)) if word == token['word'] else []) or [word])
        elif token['operator'] in ('<', '>', '>>', '2>', '2>>') and not operator:
            operator = token['operator']
        elif token[0] != '2>&1' and not token[0].startswith('#'):
            command.unsupported.append(token[0])
    if operator:
        command.unsupported.append(f'{operator} without a file')
    return command


def redirect(text: str, targets: dict[str, str], operator: str) -> str:
    """Writes the text to its file if it has one, and returns the text that remains for the cell."""
    path = targets.get(operator) or targets.get(f'{operator}>')
    if path is None:
        return text
    with open(os.devnull if path == '/dev/null' else path, 'w' if operator in targets else 'a', encoding='utf-8') as file:
        file.write(text)
    return ''
