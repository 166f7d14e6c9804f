import type { LiveTopic } from '../liveTopic.ts'

export type LiveMesosSetting = 'load' | 'task' | 'burst'

/** The goal for the mean waiting time of a small job's tasks. */
const WAIT_GOAL_s = 6
/** A shorter wait of a job's last task is normal even while the average wait meets its goal. */
export const LIVE_MESOS_INCIDENT_WAIT_s = 5 * WAIT_GOAL_s

export const liveMesosTopic: LiveTopic<LiveMesosSetting> = {
  id: 'mesos',
  introduction:
    'Hadoop’s large jobs fill the cluster, so Spark’s small jobs must wait. Shorten their wait, but keep the CPUs busy.',
  nodeNoun: 'agent',
  incidentNoun: `wait of over ${LIVE_MESOS_INCIDENT_WAIT_s} s`,
  speed: 20,
  sample_s: 10,
  window_s: 200,
  hold_s: 100,
  sliders: [
    {
      name: 'load',
      label: 'Hadoop’s load',
      meaning: 'in % of all CPUs',
      noun: 'Hadoop’s load',
      unit: '%',
      stops: [25, 50, 75, 100],
      initial: 100,
      whenRaised: 'Its jobs now arrive more often',
      whenLowered: 'Its jobs now arrive less often',
      effects: { utilization: 1, wait: 1 },
    },
    {
      name: 'task',
      label: 'Hadoop’s task length',
      meaning: 'in seconds',
      noun: 'the task length',
      unit: ' s',
      stops: [4, 8, 15, 30, 60, 120, 240],
      initial: 240,
      whenRaised: 'New tasks now hold their CPUs for a longer time',
      whenLowered: 'New tasks now free their CPUs sooner, and each free CPU waits for an offer',
      effects: { wait: 1, utilization: 1 },
    },
    {
      name: 'burst',
      label: 'Burst of Spark jobs',
      meaning: 'more than the cluster can run',
      noun: 'the burst of Spark jobs',
      stops: [0, 1],
      initial: 0,
      isSwitch: true,
      whenRaised: 'DRF offers each free CPU to the framework with the lower share',
      whenLowered: 'Spark submits one job per minute again',
      effects: { sparkShare: 1, hadoopShare: -1 },
    },
  ],
  gauges: [
    {
      name: 'utilization',
      label: 'Average utilization',
      unit: '%',
      axis: [0, 100],
      isHigherBetter: true,
      measure: (window) => window.percent('utilization'),
      minChange: 8,
      rose: 'the average utilization is higher',
      fell: 'the average utilization is lower',
    },
    {
      name: 'wait',
      label: 'Spark’s average wait',
      unit: ' s',
      axis: [0, 60],
      measure: (window) => window.mean('wait_s'),
      minChange: 2,
      rose: 'small jobs wait longer',
      fell: 'small jobs start sooner',
    },
    {
      name: 'hadoopShare',
      label: 'Hadoop’s share',
      unit: '% of CPUs',
      axis: [0, 100],
      isHigherBetter: true,
      measure: (window) => window.percent('Hadoop'),
      minChange: 8,
      rose: 'Hadoop’s average share is larger',
      fell: 'Hadoop’s average share is smaller',
    },
    {
      name: 'sparkShare',
      label: 'Spark’s share',
      unit: '% of memory',
      axis: [0, 100],
      isHigherBetter: true,
      measure: (window) => window.percent('Spark'),
      minChange: 8,
      rose: 'Spark’s share is larger',
      fell: 'Spark’s share is smaller',
    },
  ],
  goals: [
    {
      label: `Average wait ≤ ${WAIT_GOAL_s} s`,
      limits: { wait: WAIT_GOAL_s },
    },
    { label: 'Utilization ≥ 80%', limits: { utilization: 80 } },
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
