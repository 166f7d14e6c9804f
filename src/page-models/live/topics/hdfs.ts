import type { LiveTopic } from '../liveTopic.ts'

export type LiveHdfsSetting = 'replicas' | 'timeout'

const WINDOW_s = 300

export const liveHdfsTopic: LiveTopic<LiveHdfsSetting> = {
  id: 'hdfs',
  introduction:
    'Disks keep failing, and datanodes keep restarting. Lose no block, with little storage and little repair traffic.',
  nodeNoun: 'datanode',
  incidentNoun: 'lost block',
  speed: 30,
  sample_s: 10,
  window_s: WINDOW_s,
  hold_s: 200,
  sliders: [
    {
      name: 'replicas',
      label: 'Replicas',
      meaning: 'replication factor',
      noun: 'the replication factor',
      stops: [1, 2, 3, 4, 5],
      initial: 2,
      whenRaised: 'Each block survives more failures, but needs more disk space',
      whenLowered: 'Each block needs less disk space, but survives fewer failures',
      effects: { lost: -1, repair: 1 },
    },
    {
      name: 'timeout',
      label: 'Timeout',
      meaning: 'in seconds',
      noun: 'the timeout',
      unit: ' s',
      stops: [3, 6, 24, 48, 96],
      initial: 96,
      whenRaised: 'A restart is less likely to waste copies, but repair starts later',
      whenLowered: 'Repair starts sooner, but a restart is more likely to waste copies',
      effects: { lost: 1, repair: -1 },
    },
  ],
  gauges: [
    {
      name: 'lost',
      label: 'Lost blocks',
      unit: '',
      axis: [0, 20],
      showsFailures: true,
      measure: (window) => Math.round(window.perSecond('lost') * WINDOW_s),
      minChange: 2,
      rose: 'more blocks are lost',
      fell: 'fewer blocks are lost',
    },
    {
      name: 'repair',
      label: 'Repair traffic',
      unit: ' MB/s',
      axis: [0, 80],
      measure: (window) => window.perSecond('repair_mb'),
      minChange: 5,
      rose: 'repair traffic is higher',
      fell: 'repair traffic is lower',
    },
  ],
  goals: [
    { label: 'No block lost for 5 min', limits: { lost: 0 } },
    { label: 'At most 3 replicas', isMetBy: ({ replicas }) => replicas <= 3 },
    { label: 'Repair traffic ≤ 35 MB/s', limits: { repair: 35 } },
  ],
  conditions: {
    down: {
      whenEntered: 'Every replica on its disk is gone',
      whenLeft: 'It can store replicas again',
      effects: { lost: 1 },
    },
    slow: {
      whenEntered: 'Its block transfers now take 8 times as long',
      whenLeft: 'Its block transfers are fast again',
      effects: { lost: 1 },
    },
  },
}
