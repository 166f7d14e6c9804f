/** A lab in the stack, in the words of the home page. */
export interface LabInStack {
  /** The lab's id. */
  readonly lab: string
  readonly words: string
  /** Size of its picture, in pixels. */
  readonly picture: { readonly width: number; readonly height: number }
}

/** A layer of the stack of cluster software (CS162 slides 41 to 46). */
export interface StackLayer {
  readonly title: string
  readonly does: string
  readonly also: string
  readonly labs: readonly LabInStack[]
  /** How it leans on the layer beneath. */
  readonly link: string
}

/** The lab of all layers stands with the machines that they share. */
export const WHOLE_STACK: LabInStack = {
  lab: 'stack',
  words: 'Follow one job through every software layer.',
  picture: { width: 104, height: 50 },
}

/** From top to bottom, as the slides draw it. */
export const STACK: readonly StackLayer[] = [
  {
    title: 'Processing',
    does: 'Splits jobs and requests into tasks',
    also: 'Examples: Spark, MPI',
    labs: [
      {
        lab: 'mapreduce',
        words: 'Count words in parallel with map, shuffle and reduce. Store files in HDFS.',
        picture: { width: 420, height: 150 },
      },
      {
        lab: 'tiers',
        words: 'See how caches and slow services affect the latency of a request.',
        picture: { width: 330, height: 150 },
      },
    ],
    link: 'Tasks need CPU and memory',
  },
  {
    title: 'Resource management',
    does: 'Decides where each task runs',
    also: 'Example: YARN',
    labs: [
      {
        lab: 'mesos',
        words: 'Share one cluster among frameworks such as Hadoop and MPI.',
        picture: { width: 420, height: 150 },
      },
      {
        lab: 'threads',
        words: 'Interleave threads to find race conditions and deadlocks.',
        picture: { width: 156, height: 150 },
      },
    ],
    link: 'Tasks read and write data',
  },
  {
    title: 'Storage',
    does: 'Stores the data',
    also: 'Example: HDFS',
    labs: [
      {
        lab: 'chord',
        words: 'Find the node that stores a key.',
        picture: { width: 156, height: 150 },
      },
      {
        lab: 'overlays',
        words: 'CAN, Pastry, Tapestry and Kademlia.',
        picture: { width: 156, height: 150 },
      },
      {
        lab: 'quorum',
        words: 'Write to W replicas and read from R replicas.',
        picture: { width: 180, height: 150 },
      },
      {
        lab: 'raft',
        words: 'Elect a leader and replicate a log.',
        picture: { width: 180, height: 150 },
      },
    ],
    link: 'Data is stored on machines',
  },
]
