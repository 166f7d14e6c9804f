import os

from mrjob.compat import jobconf_from_env
from mrjob.job import MRJob
from mrjob.protocol import RawValueProtocol


class JoinOrders(MRJob):
    SORT_VALUES = True
    OUTPUT_PROTOCOL = RawValueProtocol

    def mapper_init(self):
        self.table = os.path.basename(jobconf_from_env("map.input.file"))

    def mapper(self, _, line):
        customer, field = line.split(",")
        yield int(customer), ("A", field) if self.table.startswith("customers") else ("B", float(field))

    def reducer(self, customer, rows):
        name = next(rows)[1]
        yield None, f"{customer},{name},{sum(amount for _, amount in rows):.2f}"


if __name__ == "__main__":
    job = JoinOrders()
    job.execute()
