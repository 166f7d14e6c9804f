from mrjob.job import MRJob
from mrjob.step import MRStep

class MostRated(MRJob):
    def configure_args(self):
        super(MostRated, self).configure_args()
        self.add_file_arg('--items', help='Path to u.item')

    def steps(self):
        return [
            MRStep(mapper=self.mapper_get_ratings,
                   reducer=self.reducer_count_ratings),
            MRStep(reducer_init=self.load_names, reducer=self.reducer_sorted_output)
        ]

    def mapper_get_ratings(self, _, line):
        (userID, movieID, rating, timestamp) = line.split('\t')
        yield movieID, 1

    def reducer_count_ratings(self, key, values):
        yield str(sum(values)).zfill(5), key

    def load_names(self):
        self.names = {}
        with open("u.item", encoding='ISO-8859-1') as f:
            for line in f:
                fields = line.split('|')
                self.names[fields[0]] = fields[1]

    def reducer_sorted_output(self, count, movies):
        for movie in movies:
            yield self.names[movie], count

if __name__ == '__main__':
    MostRated.run()
