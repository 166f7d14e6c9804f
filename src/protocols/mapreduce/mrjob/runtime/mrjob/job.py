from __future__ import annotations

import json
import os
import sys

from mrjob import tasks
from mrjob.errors import JobError, unsupported
from mrjob.options import JobArgumentParser, name_in_task_folder
from mrjob.protocol import JSONProtocol, RawValueProtocol
from mrjob.step import FUNCTION_NAMES, ROLES, MRStep

OLD_OPTIONS = "mrjob 0.6 replaced it. Use configure_args with add_passthru_arg and add_file_arg."
RUNNER = "Start the job with run(), which prints its output."
# The members of mrjob's MRJob that a job must not define or use, with advice.
UNSUPPORTED_MEMBERS = {
    **dict.fromkeys(("configure_options", "load_options", "add_passthrough_option", "add_file_option"), OLD_OPTIONS),
    **dict.fromkeys(("make_runner", "run_job", "execute", "sandbox", "parse_output", "parse_output_line"), RUNNER),
    **dict.fromkeys((role + suffix for role in ROLES for suffix in ("_cmd", "_pre_filter")), "Use a Python method."),
    **dict.fromkeys(("DIRS", "ARCHIVES", "dirs", "archives", "add_dir_arg", "add_archive_arg"), "Use FILES."),
    **dict.fromkeys(("HADOOP_INPUT_FORMAT", "HADOOP_OUTPUT_FORMAT", "hadoop_input_format", "hadoop_output_format"), ""),
    **dict.fromkeys(("LIBJARS", "libjars", "spark", "spark_args", "pick_protocols", "pass_arg_through"), ""),
    **dict.fromkeys(("run_mapper", "run_combiner", "run_reducer", "map_pairs", "combine_pairs", "reduce_pairs"), ""),
    "mapper_raw": "Use mapper, which receives one line at a time.",
    "mr": "Use MRStep from mrjob.step.",
}


class MRJob:
    INPUT_PROTOCOL = RawValueProtocol
    INTERNAL_PROTOCOL = JSONProtocol
    OUTPUT_PROTOCOL = JSONProtocol
    SORT_VALUES = False
    PARTITIONER: str | None = None
    JOBCONF: dict[str, object] = {}
    FILES: list[str] = []

    def __init_subclass__(cls) -> None:
        for name, advice in UNSUPPORTED_MEMBERS.items():
            if vars(cls).get(name):
                raise unsupported(name, advice)

    def __init__(self, args: list[str] | None = None) -> None:
        self.stderr = sys.stderr.buffer
        self.arg_parser = JobArgumentParser(sys.argv[0])
        self.configure_args()
        self.load_args(sys.argv[1:] if args is None else args)

    def __getattr__(self, name: str) -> object:
        if name in UNSUPPORTED_MEMBERS:
            raise unsupported(name, UNSUPPORTED_MEMBERS[name])
        raise AttributeError(f"'{type(self).__name__}' object has no attribute '{name}'")

    @classmethod
    def run(cls) -> None:
        if tasks.process.has_run_job:
            raise unsupported("a second call of run()", "To chain jobs, list them in steps().")
        tasks.process.has_run_job = True
        job = cls(args=sys.argv[1:])
        role, output = job.options._role, tasks.process.output or sys.stdout.buffer
        if role is None:
            raise JobError(f"Start this job with: clusterscope mrjob {job.arg_parser.prog} INPUT")
        steps = job.steps()
        if not isinstance(steps, (list, tuple)) or not all(isinstance(step, MRStep) for step in steps):
            raise JobError("steps() must return a list of MRStep objects.")
        if not steps:
            raise JobError(f"{cls.__name__} has no steps. Define mapper, reducer or steps.")
        if role == "describe":
            output.write(json.dumps(describe_job(job, steps)).encode() + b"\n")
        else:
            tasks.run_task(job, steps, job.options.step_num, role, output)
        output.flush()

    def steps(self) -> list[MRStep]:
        functions = {name: getattr(self, name) for name in FUNCTION_NAMES if hasattr(self, name)}
        return [MRStep(**functions)] if functions else []

    def configure_args(self) -> None:
        pass

    def load_args(self, args: list[str]) -> None:
        self.options = self.arg_parser.parse_job_arguments(args)

    def add_passthru_arg(self, *names: str, **settings: object) -> None:
        self.arg_parser.add_argument(*names, **settings)

    def add_file_arg(self, *names: str, **settings: object) -> None:
        self.arg_parser.file_destinations.append(self.arg_parser.add_argument(*names, **settings).dest)

    def increment_counter(self, group: object, counter: object, amount: int = 1) -> None:
        if not isinstance(amount, int):
            raise TypeError(f"the amount of a counter must be an integer, but it is {amount!r}")
        # Commas separate the fields of the line.
        fields = [str(field).replace(",", ";") for field in (group, counter, int(amount))]
        report("counter", ",".join(fields))

    def set_status(self, msg: object) -> None:
        report("status", str(msg))

    def input_protocol(self) -> object:
        return self.INPUT_PROTOCOL()

    def internal_protocol(self) -> object:
        return self.INTERNAL_PROTOCOL()

    def output_protocol(self) -> object:
        return self.OUTPUT_PROTOCOL()

    def sort_values(self) -> bool:
        return self.SORT_VALUES

    def partitioner(self) -> str | None:
        return self.PARTITIONER

    def jobconf(self) -> dict[str, object]:
        return dict(self.JOBCONF)

    def files(self) -> list[str]:
        return []


def report(kind: str, text: str) -> None:
    print(f"reporter:{kind}:{' '.join(text.splitlines())}", file=sys.stderr)


def describe_job(job: MRJob, steps: list[MRStep]) -> dict[str, object]:
    """The fields are those of `mrjobDescriptionSchema` in mrjobSteps.ts."""
    options = job.options
    # FILES is relative to the program, and every other path to the current folder.
    paths = [os.path.join(os.path.dirname(sys.argv[0]), path) for path in as_list(job.FILES)]
    paths += as_list(job.files()) + job.arg_parser.list_files(options)
    return {
        "steps": [
            {
                "mapper": tasks.has_mapper(steps, number),
                "combiner": step.has("combiner"),
                "reducer": step.has("reducer"),
                "properties": [*format_properties(job.jobconf()), *options._jobconf, *format_properties(step.jobconf)],
            }
            for number, step in enumerate(steps)
        ],
        "sortsValues": bool(job.sort_values()),
        "partitioner": job.partitioner(),
        "files": [{"path": path.partition("#")[0], "name": name_in_task_folder(path)} for path in paths],
        "inputs": options.args,
        "unsetOptions": job.arg_parser.list_unset_options(options),
        "isQuiet": getattr(options, "quiet", False) is True,
        "help": job.arg_parser.format_help() if options._help else None,
        "scenario": options._scenario,
        "opensApp": options._open,
    }


def as_list(paths: str | list[str]) -> list[str]:
    return [paths] if isinstance(paths, str) else list(paths)


def format_properties(properties: dict[str, object]) -> list[str]:
    given = {name: value for name, value in properties.items() if value is not None}
    return [f"{name}={str(value).lower() if isinstance(value, bool) else value}" for name, value in given.items()]
