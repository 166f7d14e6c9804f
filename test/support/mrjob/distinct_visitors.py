import sys

from mrjob.job import MRJob
from mrjob.protocol import RawProtocol
from mrjob.step import MRStep

LOG_NAME = sys.argv[1]


class DistinctVisitors(MRJob):
    INTERNAL_PROTOCOL = RawProtocol

    def configure_args(self):
        super().configure_args()
        self.pass_arg_through("--runner")

    def mapper(self, _, line):
        visitor, _, page = line.partition(" ")
        yield visitor, None if page == "-" else page

    def keep(self, visitor, pages):
        for page in pages:
            yield visitor, page

    def report(self, visitor, pages):
        yield f"{LOG_NAME}:{visitor}", sorted(pages, key=repr)

    def steps(self):
        return [MRStep(mapper=self.mapper, combiner=self.keep, reducer=self.keep), MRStep(reducer=self.report)]


if __name__ == "__main__":
    DistinctVisitors.run()
