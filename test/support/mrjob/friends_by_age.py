import time
from mrjob.job import MRJob

class MRFriendsByAge(MRJob):
    SORT_VALUES = True

    def mapper(self, _, line):
        (ID, name, age, numFriends) = line.split(',')
        print("debug", name)
        yield int(age), ("%03d" % int(numFriends), 1)

    def combiner(self, age, values):
        seen = {}
        for friends, n in values:
            seen[friends] = seen.get(friends, 0) + n
        for friends in reversed(list(seen)):
            yield age, (friends, seen[friends])

    def reducer(self, age, values):
        friends = [int(f) for f, n in values for i in range(n)]
        yield age, {"min": friends[0], "max": friends[-1], "avg": round(sum(friends) / len(friends), 2)}

start = time.time()
MRFriendsByAge.run()
print("took", time.time() - start)
