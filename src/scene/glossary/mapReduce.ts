import type { Glossary } from './terms.ts'

export const mapReduceGlossaryTerms: Glossary = {
  'input split|split': 'The part of the input that one map task reads, usually one HDFS block.',
  'map task|mapper': 'A task that reads one input split and emits intermediate key-value pairs.',
  combiner:
    'A function that merges the pairs that have the same key in one map task’s output. It runs before the shuffle, so less data crosses the network.',
  partitioner:
    'The function that assigns each intermediate key to a reducer, usually hash(key) mod the number of reducers.',
  'map output partition': 'The part of a map task’s output that goes to one reducer.',
  shuffle: 'The phase in which each reducer fetches its partition from every map task and groups the values by key.',
  'reducer|reduce task': 'A task that receives all values of its keys and computes the final output from them.',
  'task slot|free slot': 'The capacity of a worker to run one task. Map tasks and reducers have separate slots.',
  attempt: 'One execution of a task. A task is run again if an attempt fails or is too slow.',
  straggler: 'An unusually slow task or worker that delays the whole job.',
  'backup task|speculative execution':
    'A second attempt of a slow task on another worker. The attempt that finishes first is used.',
  jobtracker: 'Hadoop’s MapReduce master. It schedules the tasks of a job and restarts failed ones.',
  tasktracker: 'The Hadoop process on each worker that runs map and reduce tasks.',
  'data skew':
    'An uneven division of the data among tasks, for example because one key is very frequent. The job must wait for the task with the most data.',
  'inverted index':
    'A table that lists, for each word, the documents that contain it. Search engines use it to answer queries.',
}
