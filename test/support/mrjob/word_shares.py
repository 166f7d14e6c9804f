import re
from collections import Counter

from mrjob.job import MRJob

WORD = re.compile(r"\w+")
lengths = Counter()


def words_of(line):
    words = WORD.findall(line.lower())
    lengths.update(map(len, words))
    return words


class WordShares(MRJob):
    def mapper_init(self):
        self.counts = Counter()

    def mapper(self, _, line):
        self.counts.update(words_of(line))

    def mapper_final(self):
        yield from self.counts.items()

    def reducer(self, word, counts):
        yield word, {"count": sum(counts), "of": sum(lengths.values())}


if __name__ == "__main__":
    WordShares.run()
