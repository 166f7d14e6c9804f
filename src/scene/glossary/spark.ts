import type { Glossary } from './terms.ts'

export const sparkGlossaryTerms = {
  RDD: 'Resilient distributed dataset: a read-only collection of records that is divided into partitions. Spark can recompute a lost partition.',
  'RDD partition': 'One part of the records of an RDD. One task computes one partition.',
  lineage: 'The graph of operations that leads from the input to an RDD. Spark follows it to compute a partition.',
  transformation:
    'An operation, such as map() or join(), that defines a new RDD from existing RDDs. It does not compute any records.',
  action:
    'In Spark, an operation that returns a value to the program, such as count() or collect(). It starts a job, which computes the value.',
  'lazy evaluation|lazy': 'Delaying a computation until its result is needed.',
  driver: 'The process that runs a Spark program. It divides each job into stages and sends tasks to the executors.',
  'Spark executor': 'A process that runs the driver’s tasks. It also stores cached partitions and shuffle files.',
  stage:
    'A part of a Spark job that needs no shuffle. It has one task per partition, and each task runs all operations of the stage.',
  'narrow dependency|narrow dependencies':
    'Each partition of the parent RDD is used by at most one partition of the child RDD, as in map(). No shuffle is needed.',
  'wide dependency|wide dependencies':
    'Each partition of the parent RDD can be used by every partition of the child RDD, as in groupByKey(). It needs a shuffle.',
  'shuffle file':
    'The output that a Spark task writes to its executor’s disk before a shuffle. Each task of the next stage fetches its own keys from it.',
  'cached partition':
    'A partition that an executor keeps in memory because the program called cache(). Later tasks use it without computing it again.',
} satisfies Glossary
