from itertools import combinations

from mrjob.job import MRJob
from mrjob.step import MRStep, StepFailedException
from mrjob.util import log_to_stream


class CommonFriends(MRJob):
    def steps(self):
        return [MRStep(mapper=self.pairs, reducer=self.count), MRStep(reducer=self.rank)]

    def pairs(self, _, line):
        person, friends = line.split(":")
        for friend in friends.split():
            yield sorted([person, friend]), True
        for pair in combinations(sorted(friends.split()), 2):
            yield pair, False

    def count(self, pair, flags):
        flags = list(flags)
        if not any(flags):
            yield pair[0], (len(flags), pair[1])

    def rank(self, person, candidates):
        yield person, sorted(candidates, reverse=True)


if __name__ == "__main__":
    try:
        CommonFriends.run()
    except StepFailedException:
        print("failed")
