// Word count, a join and a secondary sort, each in Python and in awk, with the output of a direct computation.

import { group } from 'd3-array'

const TEXT = 'a rose is a rose\nis a rosé\n\nto be or not to be\nlet it be\n'
const USERS = [
  ['u1', 'Ada'],
  ['u2', 'Alan'],
  ['u3', 'Grace'],
]
const ORDERS = [
  ['u2', 'tape'],
  ['u1', 'loom'],
  ['u9', 'stray'],
  ['u2', 'apple'],
]
const TEMPERATURES: [string, number][] = [
  ['Oslo', 9],
  ['Rome', 21],
  ['Oslo', -3],
  ['Lima', 18],
  ['Rome', 100],
  ['Oslo', 12],
]

const csv = (rows: readonly unknown[][]) => rows.map((row) => `${row.join(',')}\n`).join('')

const SORT_BY_TWO_FIELDS = (order: string) => [
  '-D',
  'stream.num.map.output.key.fields=2',
  '-D',
  'mapreduce.partition.keypartitioner.options=-k1,1',
  '-D',
  'mapreduce.job.output.key.comparator.class=KeyFieldBasedComparator',
  '-D',
  `mapreduce.partition.keycomparator.options=${order}`,
  '-partitioner',
  'KeyFieldBasedPartitioner',
]

const PYTHON_GROUPS = `import sys
from itertools import groupby
rows = (line.rstrip("\\n").split("\\t") for line in sys.stdin)
for key, group in groupby(rows, key=lambda row: row[0]):
`

const JOBS = [
  {
    name: 'word count',
    input: { 'text.txt': TEXT },
    options: [],
    combines: true,
    expected: [...group(TEXT.split(/\s+/).filter(Boolean), (word) => word)].map(
      ([word, all]) => `${word}\t${all.length}`,
    ),
    python: [
      'import sys\nfor line in sys.stdin:\n    for word in line.split():\n        print(word + "\\t1")\n',
      `${PYTHON_GROUPS}    print(key, sum(int(row[1]) for row in group), sep="\\t")\n`,
    ],
    awk: [
      '{ for (i = 1; i <= NF; i++) print $i "\\t1" }',
      'NR > 1 && $1 != key { print key "\\t" sum; sum = 0 }\n{ key = $1; sum += $2 }\nEND { if (NR > 0) print key "\\t" sum }',
    ],
  },
  {
    name: 'join',
    input: { 'users.csv': csv(USERS), 'orders.csv': csv(ORDERS) },
    options: SORT_BY_TWO_FIELDS('-k1,1 -k2,2n'),
    combines: false,
    expected: ORDERS.flatMap(([user, item]) =>
      USERS.filter(([id]) => id === user).map(([, name]) => `${name}\t${item}`),
    ),
    python: [
      `import os, sys
table = 0 if os.environ["mapreduce_map_input_file"].endswith("users.csv") else 1
for line in sys.stdin:
    user, value = line.strip().split(",")
    print(user, table, value, sep="\\t")
`,
      `${PYTHON_GROUPS}    name = None
    for _, table, value in group:
        if table == "0":
            name = value
        elif name:
            print(name, value, sep="\\t")
`,
    ],
    awk: [
      'BEGIN { FS = "," }\n{ print $1 "\\t" (ENVIRON["mapreduce_map_input_file"] ~ /users.csv$/ ? 0 : 1) "\\t" $2 }',
      '$2 == 0 { user = $1; name = $3 }\n$2 == 1 && $1 == user { print name "\\t" $3 }',
    ],
  },
  {
    name: 'secondary sort',
    input: { 'temperatures.csv': csv(TEMPERATURES) },
    options: SORT_BY_TWO_FIELDS('-k1,1 -k2,2nr'),
    combines: false,
    expected: [...group(TEMPERATURES, ([city]) => city)].map(([city, rows]) => {
      const highestFirst = rows.map(([, degrees]) => degrees).sort((a, b) => b - a)
      return `${city}\t${highestFirst.join(' ')}`
    }),
    python: [
      'import sys\nfor line in sys.stdin:\n    print(line.strip().replace(",", "\\t"))\n',
      `${PYTHON_GROUPS}    print(key, " ".join(row[1] for row in group), sep="\\t")\n`,
    ],
    awk: [
      'BEGIN { FS = "," }\n{ print $1 "\\t" $2 }',
      '$1 != city { if (NR > 1) print line; city = $1; line = $1 "\\t" $2; next }\n{ line = line " " $2 }\nEND { if (NR > 0) print line }',
    ],
  },
]

/** Each job reads the folder `in` and writes the folder `out`. The order of the `expected` lines does not matter. */
export const STREAMING_COURSE_JOBS = JOBS.flatMap((job) =>
  (['python', 'awk'] as const).map((language) => {
    const [program, suffix] = language === 'python' ? ['python3', 'py'] : ['awk -f', 'awk']
    const [mapper, reducer] = [`mapper.${suffix}`, `reducer.${suffix}`]
    return {
      name: `${job.name} in ${language}`,
      language,
      input: job.input,
      scripts: { [mapper]: job[language][0], [reducer]: job[language][1] },
      mapperCommand: `${program} ${mapper}`,
      expected: job.expected,
      args: [
        ...job.options,
        '-files',
        `${mapper},${reducer}`,
        '-input',
        'in',
        '-output',
        'out',
        '-numReduceTasks',
        '2',
        '-mapper',
        `${program} ${mapper}`,
        '-reducer',
        `${program} ${reducer}`,
        ...(job.combines ? ['-combiner', `${program} ${reducer}`] : []),
      ],
    }
  }),
)
