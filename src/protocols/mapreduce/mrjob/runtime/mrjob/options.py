"""The command line of a job."""

from __future__ import annotations

import argparse
import os

from mrjob import process
from mrjob.errors import JobError, refuse_missing_names, unsupported
from mrjob.step import ROLES

__getattr__ = refuse_missing_names(__name__)


class JobArgumentParser(argparse.ArgumentParser):
    def __init__(self, program: str) -> None:
        # With "resolve", an option of the job replaces one of ours that has the same name.
        super().__init__(prog=os.path.basename(program), conflict_handler="resolve", add_help=False)
        self.file_destinations: list[str] = []
        add = self.add_argument
        add("args", nargs="*", metavar="INPUT", help="files or folders; by default, standard input")
        add("-h", "--help", dest="_help", action="store_true", help="show this text")
        add("-r", "--runner", default="inline", help="inline or local, which work alike")
        add("-q", "--quiet", action="store_true", help="print no counters and no progress")
        add("-v", "--verbose", dest="_verbose", action="store_true", help="has no effect")
        add("--no-conf", dest="_no_conf", action="store_true", help="mrjob.conf is never read")
        add("--num-cores", dest="_cores", type=int, default=1, metavar="1", help="only 1 is supported")
        add("-D", "--jobconf", dest="_jobconf", action="append", default=[], metavar="NAME=VALUE", help="a Hadoop property")
        add("--files", "--file", dest="_files", action="append", default=[], metavar="A,B", help="files that the tasks open")
        add("--scenario", dest="_scenario", metavar="FILE", help="save the run as a scenario")
        add("--open", dest="_open", action="store_true", help="open the run in the app")
        add("--describe-job", dest="_role", action="store_const", const="describe", help=argparse.SUPPRESS)
        add("--step-num", type=int, default=0, help=argparse.SUPPRESS)
        for role in ROLES:
            add(f"--{role}", dest="_role", action="store_const", const=role, help=argparse.SUPPRESS)
        self._built_in_actions = list(self._actions)
        # These values must exist even if the job replaces their options.
        self.set_defaults(**{action.dest: action.default for action in self._actions if action.dest.startswith("_")})

    def error(self, message: str) -> None:
        raise JobError(f"Invalid arguments: {message}.")

    def parse_job_arguments(self, arguments: list[str]) -> argparse.Namespace:
        if "--help" in arguments:
            for action in self._actions:
                action.required = False
        options, others = self.parse_known_args([*process.current.task_flags, *arguments])
        for word in others:
            if word.startswith("-") and word != "-":
                advice = "If it is an option of your job, declare it with add_passthru_arg in configure_args."
                if word.split("=")[0] in ("-o", "--output-dir"):
                    advice = "To save the output, add > FILE to the command."
                raise unsupported(f"the option {word}", advice)
        # Some versions of argparse leave over the paths that follow an option.
        options.args = [*options.args, *others]
        if getattr(options, "runner", "inline") not in ("inline", "local"):
            raise unsupported(f"-r {options.runner}", "Remove this option to run the job on this computer.")
        if options._cores != 1:
            raise unsupported(f"--num-cores {options._cores}", "For several reducers, use -D mapreduce.job.reduces=N.")
        if options._role in ROLES:
            self.use_names_in_task_folder(options)
        return options

    def use_names_in_task_folder(self, options: argparse.Namespace) -> None:
        for destination in self.file_destinations:
            value = getattr(options, destination)
            if isinstance(value, list):
                setattr(options, destination, [name_in_task_folder(path) for path in value])
            elif value:
                setattr(options, destination, name_in_task_folder(value))

    def list_unset_options(self, options: argparse.Namespace) -> list[str]:
        own = [action for action in self._actions if action.option_strings and action not in self._built_in_actions]
        return [max(action.option_strings, key=len) for action in own if getattr(options, action.dest, None) is None]

    def list_files(self, options: argparse.Namespace) -> list[str]:
        values = [getattr(options, destination) for destination in self.file_destinations]
        paths = [path for value in values if value for path in (value if isinstance(value, list) else [value])]
        return paths + [path for text in options._files for path in text.split(",")]


def name_in_task_folder(path: str) -> str:
    """As in Hadoop, PATH#NAME gives a file another name."""
    return path.partition("#")[2] or os.path.basename(os.path.normpath(path))
