"""The members of MRJob that a job overrides to define its steps and settings."""

from __future__ import annotations

import os
import sys

from mrjob.errors import add_refusing_method, unsupported
from mrjob.options import JobArgumentParser
from mrjob.protocol import JSONProtocol, RawValueProtocol
from mrjob.step import FUNCTION_NAMES, ROLES, MRStep

# The other methods from which mrjob builds a step, with advice.
UNSUPPORTED_STEP_METHODS = {
    **dict.fromkeys((role + suffix for role in ROLES for suffix in ("_cmd", "_pre_filter")), "Use a Python method."),
    "mapper_raw": "Use mapper, which receives one line at a time.",
    "spark": "Run a Spark program with: clusterscope spark FILE",
}


class JobDefinition:
    INPUT_PROTOCOL = RawValueProtocol
    INTERNAL_PROTOCOL = JSONProtocol
    OUTPUT_PROTOCOL = JSONProtocol
    SORT_VALUES: bool | None = None
    PARTITIONER: str | None = None
    HADOOP_INPUT_FORMAT: str | None = None
    HADOOP_OUTPUT_FORMAT: str | None = None
    JOBCONF: dict[str, object] = {}
    FILES: list[str] = []
    DIRS: list[str] = []
    ARCHIVES: list[str] = []
    LIBJARS: list[str] = []

    def __init__(self, args: list[str] | None = None) -> None:
        self.arg_parser = JobArgumentParser(sys.argv[0])
        self.configure_args()
        self.load_args(sys.argv[1:] if args is None else args)

    def steps(self) -> list[MRStep]:
        for name, advice in UNSUPPORTED_STEP_METHODS.items():
            if self._defines(name):
                raise unsupported(name, advice)
        functions = {name: getattr(self, name) for name in FUNCTION_NAMES if self._defines(name)}
        return [MRStep(**functions)] if functions else []

    def _defines(self, name: str) -> bool:
        member = getattr(self, name)
        return member is not None and getattr(member, "__func__", member) is not getattr(JobDefinition, name)

    def configure_args(self) -> None:
        pass

    def load_args(self, args: list[str]) -> None:
        self.options = self.arg_parser.parse_job_arguments(args)

    def add_passthru_arg(self, *names: str, **settings: object) -> None:
        self.arg_parser.add_argument(*names, **settings)

    def add_file_arg(self, *names: str, **settings: object) -> None:
        self.arg_parser.file_destinations.append(self.arg_parser.add_argument(*names, **settings).dest)

    def pass_arg_through(self, opt_str: str) -> None:
        """Has no effect, because every task receives all arguments."""

    def input_protocol(self) -> object:
        return self.INPUT_PROTOCOL()

    def internal_protocol(self) -> object:
        return self.INTERNAL_PROTOCOL()

    def output_protocol(self) -> object:
        return self.OUTPUT_PROTOCOL()

    def sort_values(self) -> bool | None:
        return self.SORT_VALUES

    def partitioner(self) -> str | None:
        return self.PARTITIONER

    def hadoop_input_format(self) -> str | None:
        return self.HADOOP_INPUT_FORMAT

    def hadoop_output_format(self) -> str | None:
        return self.HADOOP_OUTPUT_FORMAT

    def jobconf(self) -> dict[str, object]:
        return dict(self.JOBCONF)

    def files(self) -> list[str]:
        return resolve_beside_program(self.FILES)

    def dirs(self) -> list[str]:
        return resolve_beside_program(self.DIRS)

    def archives(self) -> list[str]:
        return resolve_beside_program(self.ARCHIVES)

    def libjars(self) -> list[str]:
        return resolve_beside_program(self.LIBJARS)

    def spark_args(self) -> list[str]:
        return []


for method in FUNCTION_NAMES:
    add_refusing_method(JobDefinition, method, f"MRJob has no default for {method}. Define this method in your job.")
for method, advice in UNSUPPORTED_STEP_METHODS.items():
    add_refusing_method(JobDefinition, method, str(unsupported(method, advice)))


def as_list(paths: str | list[str] | None) -> list[str]:
    return [paths] if isinstance(paths, str) else list(paths or ())


def resolve_beside_program(paths: str | list[str] | None) -> list[str]:
    folder = os.path.dirname(sys.argv[0])
    return [os.path.join(folder, os.path.expanduser(os.path.expandvars(path))) for path in as_list(paths)]
