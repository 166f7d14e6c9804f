import type { LiveTopic } from '../liveTopic.ts'

export type LiveMesosSetting = 'load' | 'task'

/** The goal for the waiting time of a small job. A longer wait is an incident. */
export const LIVE_MESOS_WAIT_GOAL_s = 12

export const liveMesosTopic: LiveTopic<LiveMesosSetting> = {
  id: 'mesos',
  introduction:
    'Hadoop’s large jobs fill the cluster, so Spark’s small jobs must wait. Shorten their wait without lowering the load.',
  nodeNoun: 'agent',
  incidentNoun: 'long wait',
  speed: 30,
  sample_s: 10,
  window_s: 200,
  hold_s: 100,
  sliders: [
    {
      name: 'load',
      label: 'Load',
      meaning: 'in % of all CPUs',
      noun: 'the load',
      unit: '%',
      stops: [20, 50, 80, 100, 150, 200],
      initial: 80,
      whenRaised: 'Jobs now arrive more often',
      whenLowered: 'Jobs now arrive less often',
      effects: { utilization: 1, wait: 1 },
    },
    {
      name: 'task',
      label: 'Task length',
      meaning: 'of Hadoop, in seconds',
      noun: 'the task length',
      unit: ' s',
      stops: [5, 15, 30, 60, 120],
      initial: 120,
      whenRaised: 'CPUs now become free less often',
      whenLowered: 'CPUs now become free more often',
      effects: { utilization: 1, wait: 1 },
    },
  ],
  gauges: [
    {
      name: 'utilization',
      label: 'CPU utilization',
      unit: '%',
      axis: [0, 100],
      isHigherBetter: true,
      measure: (window) => window.percent('utilization'),
      minChange: 8,
      rose: 'the CPUs are busier',
      fell: 'more CPUs are idle',
    },
    {
      name: 'wait',
      label: 'Wait of small jobs',
      unit: ' s',
      axis: [0, 120],
      measure: (window) => window.mean('wait_s'),
      minChange: 8,
      rose: 'small jobs wait longer',
      fell: 'small jobs start sooner',
    },
    {
      name: 'hadoopShare',
      label: 'Dominant shares',
      lineLabel: 'for Hadoop',
      unit: '%',
      axis: [0, 100],
      isHigherBetter: true,
      measure: (window) => window.percent('Hadoop'),
      minChange: 8,
      rose: 'Hadoop’s share is larger',
      fell: 'Hadoop’s share is smaller',
      companion: {
        name: 'sparkShare',
        lineLabel: 'for Spark',
        isHigherBetter: true,
        measure: (window) => window.percent('Spark'),
        minChange: 8,
        rose: 'Spark’s share is larger',
        fell: 'Spark’s share is smaller',
      },
    },
  ],
  goals: [
    {
      label: `Small jobs wait ≤ ${LIVE_MESOS_WAIT_GOAL_s} s`,
      metrics: ['wait'],
      isWithinLimit: (wait_s) => wait_s <= LIVE_MESOS_WAIT_GOAL_s,
    },
    { label: 'Load ≥ 80%', isMetBy: ({ load }) => load >= 80 },
  ],
  conditions: {
    down: {
      whenEntered: 'Its tasks must run again on fewer CPUs',
      whenLeft: 'The master offers its CPUs again',
      effects: { wait: 1 },
    },
    slow: {
      whenEntered: 'Its new tasks hold their CPUs 8 times as long',
      whenLeft: 'Its new tasks run at normal speed',
      effects: { wait: 1, utilization: 1 },
    },
  },
}
