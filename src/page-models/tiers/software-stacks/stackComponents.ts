import { findById } from '../../../engine/text/collections.ts'

export const BIG_DATA_LAYERS = ['processing', 'resources', 'storage'] as const
export type BigDataLayer = (typeof BIG_DATA_LAYERS)[number]

/** The three software stacks on slides 42 to 44 of the lecture. BDAS is the Berkeley Data Analytics Stack. */
export const BIG_DATA_STACK_NAMES = { generic: 'Generic', hadoop: 'Hadoop', bdas: 'BDAS' } as const
export type BigDataStack = keyof typeof BIG_DATA_STACK_NAMES

/** A component of a stack, which is one box on the slides. */
export interface BigDataComponent {
  /** The component's name in the URL and in `componentGrid.ts`. */
  readonly id: string
  readonly name: string
  readonly stack: BigDataStack
  readonly layer: BigDataLayer
  /** The component's purpose, worded to follow its name, such as "translates SQL-like queries into MapReduce jobs". */
  readonly does: string
  /** Components in different stacks that have the same job are equivalent. */
  readonly job?: string
  /**
   * The ids of the components that this component depends on. Each inner list holds alternatives. For example,
   * `[['mesos', 'bdas-yarn'], ['tachyon']]` means Mesos or Yarn, and also Tachyon.
   */
  readonly needs?: readonly (readonly string[])[]
  readonly isThirdParty?: true
  /** A link to the lab that runs this component. */
  readonly labLink?: { readonly words: string; readonly path: string }
}

type ComponentDefinition = Omit<BigDataComponent, 'stack' | 'layer'>

const inLayer = (
  stack: BigDataStack,
  layer: BigDataLayer,
  ...boxes: readonly ComponentDefinition[]
): BigDataComponent[] => boxes.map((box) => ({ ...box, stack, layer }))

const TO_MAPREDUCE = { words: 'Run MapReduce', path: 'mapreduce/mapreduce-word-count' }
const TO_MESOS = { words: 'Run Mesos', path: 'mesos/mesos-two-frameworks' }
const TO_HDFS = { words: 'Run HDFS', path: 'mapreduce/mapreduce-hdfs-blocks' }

const YARN: ComponentDefinition = {
  id: 'yarn',
  name: 'Yarn',
  job: 'resources',
  does: 'gives CPU and memory to the applications that request them',
  labLink: { words: 'Run YARN', path: 'custom/custom-yarn' },
}
const HDFS: ComponentDefinition = {
  id: 'hdfs',
  name: 'HDFS',
  job: 'files',
  does: 'splits files into large blocks and replicates each block on several machines',
  labLink: TO_HDFS,
}

const ON_HADOOP = [['yarn'], ['hdfs']]
const ON_SPARK = [['spark']]
const STORES = ['bdas-hdfs', 's3', 'ceph']

export const BIG_DATA_COMPONENTS: readonly BigDataComponent[] = [
  ...inLayer('generic', 'processing', {
    id: 'processing',
    name: 'Processing',
    does: 'turns a query or program into tasks that run on many machines',
    needs: [['resources'], ['storage']],
    labLink: TO_MAPREDUCE,
  }),
  ...inLayer('generic', 'resources', {
    id: 'resources',
    name: 'Resource management',
    does: 'decides which framework’s tasks run on which machines, and when',
    labLink: TO_MESOS,
  }),
  ...inLayer('generic', 'storage', {
    id: 'storage',
    name: 'Storage',
    does: 'distributes the data over many machines and keeps it available when some of them fail',
    labLink: TO_HDFS,
  }),
  ...inLayer(
    'hadoop',
    'processing',
    {
      id: 'hive',
      name: 'Hive',
      job: 'queries',
      does: 'translates SQL-like queries into MapReduce jobs',
      needs: [['mr']],
    },
    {
      id: 'pig',
      name: 'Pig',
      job: 'queries',
      does: 'translates scripts that filter, join and group data into MapReduce jobs',
      needs: [['mr']],
    },
    {
      id: 'mr',
      name: 'HadoopMR',
      job: 'engine',
      does: 'runs map and reduce tasks, and writes the result of every job to disk',
      needs: ON_HADOOP,
      labLink: TO_MAPREDUCE,
    },
    {
      id: 'storm',
      name: 'Storm',
      job: 'streams',
      does: 'processes data streams one record at a time, as the records arrive',
      needs: [['yarn']],
    },
    {
      id: 'impala',
      name: 'Impala',
      job: 'queries',
      does: 'runs SQL queries on its own servers, without MapReduce',
      needs: ON_HADOOP,
    },
    {
      id: 'giraph',
      name: 'Giraph',
      job: 'graphs',
      does: 'processes graphs in rounds; in each round, the vertices send messages to each other',
      needs: ON_HADOOP,
      labLink: { words: 'Run Pregel, its model', path: 'custom/custom-pregel' },
    },
  ),
  ...inLayer('hadoop', 'resources', YARN),
  ...inLayer('hadoop', 'storage', HDFS),
  ...inLayer(
    'bdas',
    'processing',
    {
      id: 'streaming',
      name: 'Spark Streaming',
      job: 'streams',
      does: 'splits a data stream into small batches and runs a Spark job on each batch',
      needs: ON_SPARK,
    },
    {
      id: 'clean',
      name: 'Sample Clean',
      does: 'corrects the errors in a small sample of the data, and uses the sample to estimate query results',
      needs: [['sql']],
    },
    {
      id: 'sql',
      name: 'SparkSQL',
      job: 'queries',
      does: 'plans SQL queries and runs them as Spark jobs',
      needs: ON_SPARK,
    },
    { id: 'r', name: 'SparkR', does: 'lets programs written in R run on a cluster', needs: ON_SPARK },
    {
      id: 'graphx',
      name: 'GraphX',
      job: 'graphs',
      does: 'processes graphs, which it stores as tables of vertices and edges',
      needs: ON_SPARK,
    },
    {
      id: 'mlbase',
      name: 'MLBase',
      does: 'selects a machine learning algorithm and its parameters for a given task',
      needs: [['mllib']],
    },
    {
      id: 'mllib',
      name: 'MLlib',
      does: 'trains machine learning models on many machines, for example to make recommendations',
      needs: ON_SPARK,
    },
    {
      id: 'velox',
      name: 'Velox',
      does: 'serves predictions from trained models and keeps the models up to date',
      needs: [['spark'], ['tachyon']],
    },
    {
      id: 'spark',
      name: 'Spark Core',
      job: 'engine',
      does: 'runs the tasks of a job, keeps their results in memory, and computes a result again if it is lost',
      needs: [
        ['mesos', 'bdas-yarn'],
        ['tachyon', ...STORES],
      ],
      labLink: { words: 'Run Spark', path: 'spark/spark-lazy' },
    },
  ),
  ...inLayer(
    'bdas',
    'resources',
    {
      id: 'mesos',
      name: 'Mesos',
      job: 'resources',
      does: 'offers free resources to frameworks, and each framework decides which tasks to run',
      labLink: TO_MESOS,
    },
    { ...YARN, id: 'bdas-yarn', isThirdParty: true },
  ),
  ...inLayer(
    'bdas',
    'storage',
    {
      id: 'succinct',
      name: 'Succinct',
      does: 'searches compressed data without decompressing it',
      needs: [['tachyon']],
    },
    {
      id: 'tachyon',
      name: 'Tachyon',
      does: 'keeps files from a disk-based storage system in the cluster’s memory, so that they can be read faster',
      needs: [STORES],
    },
    { ...HDFS, id: 'bdas-hdfs', isThirdParty: true },
    {
      id: 's3',
      name: 'S3',
      job: 'files',
      does: 'is Amazon’s cloud storage service, which stores objects by key',
      isThirdParty: true,
    },
    {
      id: 'ceph',
      name: 'Ceph',
      job: 'files',
      does: 'stores objects and files, and computes their locations instead of looking them up',
      isThirdParty: true,
    },
  ),
]

export const findBigDataComponent = (id: string): BigDataComponent | undefined => findById(BIG_DATA_COMPONENTS, id)
