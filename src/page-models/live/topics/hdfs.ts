import type { LiveTopic } from '../liveTopic.ts'

export type LiveHdfsSetting = 'replicas' | 'timeout' | 'failures'

const WINDOW_s = 150

export const liveHdfsTopic: LiveTopic<LiveHdfsSetting> = {
  id: 'hdfs',
  introduction: 'Datanodes restart and disks fail. Lose no block, with little disk space and no wasted copy.',
  nodeNoun: 'datanode',
  incidentNoun: 'lost block',
  speed: 10,
  sample_s: 10,
  window_s: WINDOW_s,
  // After a change in the middle of a round, the next round's last failure can be almost 200 s away.
  hold_s: 210,
  isSandbox: ({ failures }) => failures === 0,
  sliders: [
    {
      name: 'replicas',
      label: 'Replicas',
      meaning: 'replication factor',
      noun: 'the replication factor',
      stops: [1, 2, 3, 4, 5],
      initial: 2,
      whenRaised: 'Blocks are safer, but take more space',
      whenLowered: 'Blocks take less space, but are less safe',
      effects: { lost: -1, wasted: 1 },
    },
    {
      name: 'timeout',
      label: 'Timeout',
      meaning: 'in seconds',
      noun: 'the timeout',
      unit: ' s',
      stops: [3, 6, 12, 24, 48, 96],
      initial: 48,
      whenRaised: 'Repair now starts later',
      whenLowered: 'Repair now starts sooner',
      effects: { lost: 1, wasted: -1 },
    },
    {
      name: 'failures',
      label: 'Automatic failures',
      meaning: 'restarts and disk failures',
      noun: 'automatic failures',
      stops: [0, 1],
      initial: 1,
      isSwitch: true,
      whenRaised: 'Datanodes now restart and lose their disks on their own',
      whenLowered: 'A datanode now fails only if you destroy its disk',
      effects: { lost: 1, wasted: 1 },
    },
  ],
  gauges: [
    {
      name: 'lost',
      label: 'Lost blocks',
      unit: '',
      axis: [0, 6],
      showsFailures: true,
      measure: (window) => Math.round(window.perSecond('lost') * WINDOW_s),
      minChange: 0.5,
      rose: 'more blocks are lost',
      fell: 'fewer blocks are lost',
    },
    {
      name: 'wasted',
      label: 'Wasted copies',
      unit: '',
      axis: [0, 6],
      showsFailures: true,
      measure: (window) => Math.round(window.perSecond('wasted') * WINDOW_s),
      minChange: 0.5,
      rose: 'more copies are wasted',
      fell: 'fewer copies are wasted',
    },
  ],
  goals: [
    { label: 'No block is lost', limits: { lost: 0 } },
    { label: 'No copy is wasted', limits: { wasted: 0 } },
    { label: 'At most 3× the disk space', isMetBy: ({ replicas }) => replicas <= 3 },
  ],
  groups: {
    noun: 'rack',
    ids: ['r1', 'r2'],
    whenCrashed: 'All three of its disks are destroyed, so only the replicas in the other rack survive',
  },
  coordinator: {
    id: 'namenode',
    whenEntered: 'The replicas stay on their disks, but reads and repair stop',
    whenLeft: 'Block reports tell it where the replicas are, and repair continues',
    effects: { lost: 1 },
  },
  conditions: {
    down: {
      whenEntered: 'A crash destroys the disk, and the datanode returns empty after 60 s',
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
