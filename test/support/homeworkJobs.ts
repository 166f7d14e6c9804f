// Small jobs in the styles in which students hand in their homework. Each entry lists the files that are dropped together.

import { readFileSync } from 'node:fs'

const readMrjobProgram = (name: string) => readFileSync(new URL(`mrjob/${name}`, import.meta.url), 'utf8')

export const HOMEWORK_JOBS = {
  tallest: {
    'mapper.py': `import sys
for line in sys.stdin:
    name, height = line.split()
    print(name + '\\t' + height)
`,
    'reducer.py': `import sys
rows = [line.split() for line in sys.stdin]
if rows:
    print('tallest\\t' + max(rows, key=lambda row: int(row[1]))[0])
`,
    'trees.txt': 'a 3\nb 9\nc 5\nd 4\n',
  },
  sums: {
    'mapper.py': `import sys
for line in sys.stdin:
    name, height = line.split()
    print(name + '\\t' + height)
`,
    'reducer.py': `import sys
last, total = None, 0
for line in sys.stdin:
    name, height = line.split()
    if last is not None and name != last:
        print(last + '\\t' + str(total))
        total = 0
    last, total = name, total + int(height)
print(last + '\\t' + str(total))
`,
    'trees.txt': 'a 3\na 4\nc 5\n',
  },
  header: {
    'crates.csv': 'fruit,kilos\nfig,1\nfig,1\nfig,1\nfig,1\nfig,1\nfig,1\n',
    'mapper.py': `import sys
next(sys.stdin)  # skip the heading
for line in sys.stdin:
    print(line.strip().replace(',', '\\t'))
`,
    'reducer.py': `import sys
totals = {}
for line in sys.stdin:
    fruit, kilos = line.split()
    totals[fruit] = totals.get(fruit, 0) + int(kilos)
for fruit in totals:
    print(f'{fruit}\\t{totals[fruit]}')
`,
  },
  mrjob: {
    'lengths.py': readMrjobProgram('lengths.py'),
    'trees.txt': 'elm\noak\nbirch\n',
  },
  mrjobSteps: {
    'top.py': readMrjobProgram('top.py'),
    'trees.txt': 'ash elm ash\nfir ash élan\n\nelm fir elm elm\n',
  },
  mrjobArguments: {
    'keep.py': readMrjobProgram('keep.py'),
    'skip.txt': 'elm\n',
    'trees.txt': 'ash elm ash\nfir ash élan\n\nelm fir elm elm\n',
  },
  library: {
    'MapReduce.py': `import json

class MapReduce:
    groups = {}
    def emit_intermediate(self, k, v): self.groups.setdefault(k, []).append(v)
    def emit(self, row): print(json.dumps(row))
    def execute(self, lines, m, r):
        for text in lines: m(json.loads(text))
        for k, vs in self.groups.items(): r(k, vs)
`,
    'pets.json': '["p", "cat"]\n["p", "dog"]\n["q", "eel"]\n',
    'pets.py': `import sys, MapReduce
job = MapReduce.MapReduce()
def mapper(row): job.emit_intermediate(row[0], row[1])
def reducer(owner, pets): job.emit([owner, len(pets)])
if __name__ == '__main__':
    job.execute(open(sys.argv[1]), mapper, reducer)
`,
  },
} as const
