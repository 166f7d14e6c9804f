import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { createArray, idsOfItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { createUrlCodecFromFields, type UrlField, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { LiveSettings, LiveSlider } from '../../live/liveTopic.ts'
import { createLiveUrlCodec, liveSliderUrlFields } from '../../live/liveUrlState.ts'
import { LiveHdfs } from '../../live/systems/LiveHdfs.ts'
import { liveHdfsTopic } from '../../live/topics/hdfs.ts'
import { LIVE_COPY_s, LIVE_DOWNTIME_s, type LiveHdfsDesign, type LiveHdfsFigureState } from './liveCluster.ts'

export const NAMENODE_CRASH_s = 114
/** The simulation has one namenode, so a failover to the standby is modeled as a very short restart. */
export const NAMENODE_DOWNTIME_s = { off: 60, on: 3 }
export const FAILURE_ROUND_LENGTH_s = 192

interface FailureRoundEvent {
  readonly at_s: number
  readonly label: string
  apply(system: LiveHdfs): void
}

const crash =
  (...nodes: string[]) =>
  (system: LiveHdfs) => {
    for (const node of nodes) system.setCondition(node, 'down')
  }

/** Each event tests one choice: a short timeout, the racks, a long timeout, the replicas, and the standby. */
export const FAILURE_ROUND_EVENTS: readonly FailureRoundEvent[] = [
  { at_s: 1, label: `w2 restarts for ${LIVE_DOWNTIME_s.restart} s`, apply: (system) => system.restart('w2') },
  { at_s: 36, label: 'Rack r1 burns', apply: (system) => system.crashGroup('r1') },
  { at_s: 75, label: 'w4 fails', apply: crash('w4') },
  { at_s: NAMENODE_CRASH_s, label: 'w3, w5, namenode fail', apply: crash(NAMENODE, 'w3', 'w5') },
  { at_s: 156, label: 'w6 fails', apply: crash('w6') },
]
/** The fewest replicas that survive the round, by the setting `standby`. More replicas miss a goal of the tasks. */
const NEEDED_REPLICAS = { off: 4, on: 3 }
/** The client has written the file by this time. */
const WRITE_TIME_s = 30

export type FailureRoundSettings = LiveSettings<'replicas' | 'timeout'> & LiveHdfsDesign

export const FAILURE_ROUND_SLIDERS = liveHdfsTopic.sliders.filter(({ isSwitch }) => !isSwitch) as LiveSlider<
  'replicas' | 'timeout'
>[]
/** `round` is the second of the round that the page shows. */
export const failureRoundUrlCodec = createUrlCodecFromFields<FailureRoundSettings & { readonly round: number }>({
  ...(liveSliderUrlFields({ ...liveHdfsTopic, sliders: FAILURE_ROUND_SLIDERS }) as Record<
    'replicas' | 'timeout',
    (earlier: object) => UrlField<number>
  >),
  racks: urlChoiceField([1, 2], 2),
  standby: urlChoiceField(['off', 'on'], 'off'),
  round: urlChoiceField(
    createArray(FAILURE_ROUND_LENGTH_s + 1, (second) => second),
    0,
  ),
})

export interface FailureRoundFrame {
  readonly figure: LiveHdfsFigureState
  readonly lost: readonly string[]
  /** The blocks with too few replicas on running datanodes. */
  readonly atRisk: readonly string[]
}

/** Runs one round on a new cluster, and returns a frame for each second. The round ends at the first loss. */
export function recordFailureRound({ replicas, timeout, ...design }: FailureRoundSettings): FailureRoundFrame[] {
  const system = new LiveHdfs({ replicas, timeout, failures: 0 }, 1, design)
  const isRunning = (node: string) => system.conditionOf(node) !== 'down'
  const frames: FailureRoundFrame[] = []
  for (let second = 0; second <= FAILURE_ROUND_LENGTH_s && !frames.at(-1)?.lost.length; second++) {
    system.advanceTo(WRITE_TIME_s + second)
    FAILURE_ROUND_EVENTS.find(({ at_s }) => at_s === second)?.apply(system)
    if (second === NAMENODE_CRASH_s + NAMENODE_DOWNTIME_s[design.standby]) system.setCondition(NAMENODE, 'up')
    const figure = system.figure()
    frames.push({
      figure,
      lost: idsOfItems(figure.blocks.filter(({ isLost }) => isLost)),
      atRisk: idsOfItems(figure.blocks.filter(({ holders }) => holders.filter(isRunning).length < replicas)),
    })
  }
  return frames
}

interface FailureOutcome {
  readonly kind: 'pending' | 'passed' | 'failed'
  readonly text: string
}

/** Says what each of the round's events has led to by `now_s`. An event that is still ahead has no outcome. */
export function listFailureOutcomes(
  frames: readonly FailureRoundFrame[],
  now_s: number,
): (FailureOutcome | undefined)[] {
  return FAILURE_ROUND_EVENTS.map(({ at_s }, i) => {
    const since = frames.slice(at_s, Math.min(now_s + 1, FAILURE_ROUND_EVENTS[i + 1]?.at_s ?? frames.length))
    const [before, last] = [frames[at_s - 1], since.at(-1)]
    if (!before || !last) return undefined
    if (last.lost.length > 0) return { kind: 'failed', text: 'Data lost' }
    if (last.figure.wastedCount > before.figure.wastedCount) return { kind: 'failed', text: 'Copies wasted' }
    if (last.atRisk.length > 0) return { kind: 'pending', text: 'At risk' }
    return { kind: 'passed', text: i === 0 ? 'No waste' : 'Repaired' }
  })
}

/** Names the choice that lost a block, if one was lost. */
function findCauseOfLoss(frames: readonly FailureRoundFrame[], { racks }: FailureRoundSettings) {
  const { lost = [] } = frames.at(-1) ?? {}
  const { at_s = 0 } = FAILURE_ROUND_EVENTS.findLast((event) => event.at_s < frames.length) ?? {}
  const before = frames[at_s - 1]
  if (!before || lost.length === 0) return null
  if (racks === 1) return 'racks'
  if (lost.some((id) => !before.atRisk.includes(id))) return 'replicas'
  return before.figure.namenode === 'down' ? 'standby' : 'timeout'
}

const CAUSES_OF_LOSS = {
  racks: 'all replicas were in one rack',
  replicas: 'all replicas failed at the same moment',
  timeout: 'the repair started too late',
  standby: 'no namenode was there to order a repair',
}

/** Says why a round has ended with a loss, or that a design has won. Any other round has no conclusion. */
export function concludeFailureRound(frames: readonly FailureRoundFrame[], settings: FailureRoundSettings) {
  const { figure: last, lost } = frames.at(-1) as FailureRoundFrame
  // Marks of finished copies and of replaced replicas would distract from the result.
  const blocks = last.blocks.map((block) => ({ ...block, copies: [], lostOn: block.isLost ? block.lostOn : [] }))
  const figure = { ...last, blocks }
  const cause = findCauseOfLoss(frames, settings)
  if (cause) {
    const names = lost.length === blocks.length ? 'every block' : LIST_WITHOUT_SERIAL_COMMA.format(lost)
    const reason =
      settings.replicas === 1 && cause === 'replicas' ? 'there was no second replica' : CAUSES_OF_LOSS[cause]
    return {
      figure,
      headline: `You have lost ${names}, because *${reason}*. Change one setting, and try to get further.`,
    }
  }
  if (settings.replicas > NEEDED_REPLICAS[settings.standby] || figure.wastedCount > 0) return undefined
  if (last.namenode === 'safeMode')
    return {
      figure,
      headline:
        '*Your file has survived without a standby*. But it is still at risk, because the namenode has not resumed the repair.',
    }
  return {
    figure,
    headline:
      '*Your file has outlived all six of its original disks*. Each block was repaired before its last replica could fail.',
    namenode: `has restored ${settings.replicas} replicas of every block`,
  }
}

/** Only a round has results. The endless system never stops changing, so a lecture can check only its settings. */
export async function computeLiveHdfsPageResults(urlState: string): Promise<RunResultSnapshot> {
  const state = { ...createLiveUrlCodec(liveHdfsTopic).read(urlState), ...failureRoundUrlCodec.read(urlState) }
  const is_over = state.round === FAILURE_ROUND_LENGTH_s
  const frames = is_over ? recordFailureRound(state) : []
  const end = frames.at(-1)
  return {
    ...state,
    is_over,
    lost: end?.lost.length ?? null,
    wasted: end?.figure.wastedCount ?? null,
    cause: findCauseOfLoss(frames, state),
    copy_s: LIVE_COPY_s,
    restart_s: LIVE_DOWNTIME_s.restart,
    downtime_s: LIVE_DOWNTIME_s.diskFailure,
    namenode_downtime_s: NAMENODE_DOWNTIME_s[state.standby],
  }
}
