import { useMemo, useState } from 'react'
import { parseKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import {
  concludeFailureRound,
  FAILURE_ROUND_EVENTS,
  FAILURE_ROUND_LENGTH_s,
  FAILURE_ROUND_SLIDERS,
  type FailureRoundFrame,
  type FailureRoundSettings,
  failureRoundUrlCodec,
  listFailureOutcomes,
  NAMENODE_CRASH_s,
  NAMENODE_DOWNTIME_s,
  recordFailureRound,
} from '../../../page-models/hdfs/live/failureRound.ts'
import { LIVE_COPY_s } from '../../../page-models/hdfs/live/liveCluster.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { Narration, NarrationOrLectureHeadline } from '../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../ui/page/LabPageFrame.tsx'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import { useAutoplay } from '../../../ui/page/useAutoplay.ts'
import { usePageState } from '../../../ui/page/usePageState.ts'
import { useTimelineKeyboardShortcuts } from '../../../ui/page/useTimelineKeyboardShortcuts.ts'
import type { LabPageProps } from '../../lab.ts'
import styles from './FailureRoundPage.module.css'
import { LiveHdfsCluster } from './LiveHdfsCluster.tsx'

const SPEED = 13
const INTRODUCTION = `A datanode restarts, a rack burns, disks fail and the namenode crashes. Copying a block takes ${LIVE_COPY_s.toFixed(1)} s. Lose no block, and waste no copy.`
const CONTROLS: readonly { name: keyof FailureRoundSettings; label: string; options: Record<string, string> }[] = [
  ...FAILURE_ROUND_SLIDERS.map(({ name, label, stops, unit = '' }) => ({
    name,
    label,
    options: Object.fromEntries(stops.map((stop) => [stop, stop + unit])),
  })),
  { name: 'racks', label: 'Racks', options: { 1: '1', 2: '2' } },
  { name: 'standby', label: 'Standby', options: { off: 'No', on: 'Yes' } },
]
const HEALTH_LABELS = { full: 'safe', atRisk: 'at risk', lost: 'lost' }
const OUTCOME_MARKS = { pending: '◐', passed: '✓', failed: '✕' }

/** The user designs a cluster, and then watches it go through a fixed series of failures. */
export function FailureRoundPage(props: LabPageProps) {
  const [settings, update] = usePageState(props, failureRoundUrlCodec)
  const { replicas, timeout, racks, standby } = settings
  const frames = useMemo(
    () => recordFailureRound({ replicas, timeout, racks, standby }),
    [replicas, timeout, racks, standby],
  )
  // In a narrow box, only dropdowns fit in one row.
  const hasDropdowns = usePageBox(({ width }) => width < 640)
  const Control = hasDropdowns ? LabeledSelect : SegmentedControl
  const end_s = frames.length - 1
  // Only the end of a round goes into the URL, so that a task keeps its verdict while the student looks back.
  const [playhead, setPlayhead] = useState({ settings, second: settings.round })
  const now_s = Math.min(end_s, playhead.settings === settings ? playhead.second : settings.round)
  const isOver = now_s === end_s
  const moveTo = (second: number) =>
    second >= end_s ? update({ round: FAILURE_ROUND_LENGTH_s }) : setPlayhead({ settings, second })
  const [isPlaying, play] = useAutoplay(1000 / SPEED, () => {
    if (!isOver) moveTo(now_s + 1)
    return !isOver
  })
  const changeSetting = (name: string, value: string) => {
    play(false)
    update({ [name]: name === 'standby' ? value : Number(value), round: 0 })
  }
  const seek = (second: number) => {
    play(false)
    moveTo(second)
  }
  const togglePlayback = () => {
    if (isOver) moveTo(0)
    play(!isPlaying)
  }
  useTimelineKeyboardShortcuts({ play: togglePlayback })
  const conclusion = isOver ? concludeFailureRound(frames, settings) : undefined
  const { figure } = conclusion ?? frames[now_s] ?? {}
  const downtime_s = NAMENODE_DOWNTIME_s[standby]
  const remaining_s = NAMENODE_CRASH_s + downtime_s - now_s
  const [standbyStatus, restartStatus] =
    remaining_s > downtime_s
      ? ['Standby is ready', 'No standby']
      : remaining_s > 0
        ? ['Standby is starting', `Back in ${remaining_s} s`]
        : ['Standby took over', 'Restarted']
  return (
    <LabPageFrame
      title="A round of failures"
      narration={
        conclusion ? (
          <Narration sentence={parseKeyStepHeadline(conclusion.headline, [])} />
        ) : (
          <NarrationOrLectureHeadline sentence={[INTRODUCTION]} />
        )
      }
      tools={
        <div className={styles.controls}>
          {CONTROLS.map(({ name, label, options }) => (
            <div key={name}>
              {!hasDropdowns && label}
              <Control
                {...{ label, options }}
                value={String(settings[name])}
                onChange={(value) => changeSetting(name, value)}
              />
            </div>
          ))}
          <Button weight="solid" onClick={togglePlayback}>
            {isPlaying ? 'Pause' : isOver ? 'Replay' : now_s > 0 ? 'Play' : 'Start'}
          </Button>
        </div>
      }
    >
      <div className={styles.round} data-tall-task="medium">
        <p>
          <b>Weakest block</b>
          {Object.entries(HEALTH_LABELS).map(([health, label]) => (
            <span key={health} data-health={health}>
              {label}
            </span>
          ))}
          <span translate="no">{now_s} s</span>
        </p>
        <RoundTimeline frames={frames} now_s={now_s} onSeek={seek} />
        <div className={styles.cluster}>
          {figure && (
            <LiveHdfsCluster snapshot={{ figure, settings: { replicas, timeout } }} result={conclusion?.namenode}>
              <span className={styles.standby} data-standby={standby}>
                {standby === 'on' ? standbyStatus : restartStatus}
              </span>
            </LiveHdfsCluster>
          )}
        </div>
      </div>
    </LabPageFrame>
  )
}

interface RoundTimelineProps {
  readonly frames: readonly FailureRoundFrame[]
  readonly now_s: number
  onSeek(second: number): void
}

/** A bar with the colors of the weakest block over time. Each event is above the bar, and its outcome below. */
function RoundTimeline({ frames, now_s, onSeek }: RoundTimelineProps) {
  const outcomes = listFailureOutcomes(frames, now_s)
  const columns = [...FAILURE_ROUND_EVENTS.map(({ at_s }) => at_s), FAILURE_ROUND_LENGTH_s].map(
    (at_s, i, all) => `minmax(0, ${at_s - (all[i - 1] ?? 0)}fr)`,
  )
  return (
    <div className={styles.timeline}>
      <svg viewBox={`0 0 ${FAILURE_ROUND_LENGTH_s} 1`} preserveAspectRatio="none" aria-hidden="true">
        {/* A loss is permanent, so it fills the rest of the bar. */}
        {frames.slice(0, now_s + 1).map(({ lost, atRisk }, second) => (
          <rect
            key={second}
            x={second}
            width={lost.length > 0 ? FAILURE_ROUND_LENGTH_s : 1}
            height={1}
            data-health={lost.length > 0 ? 'lost' : atRisk.length > 0 ? 'atRisk' : 'full'}
          />
        ))}
      </svg>
      <input
        type="range"
        aria-label="Time in the round"
        aria-valuetext={`${now_s} s`}
        max={FAILURE_ROUND_LENGTH_s}
        value={now_s}
        onChange={({ target }) => onSeek(target.valueAsNumber)}
        data-own-keys
      />
      <ol aria-label="Events" aria-live="polite" style={{ gridTemplateColumns: columns.join(' ') }}>
        {outcomes.map((outcome, i) => (
          <li key={i} data-outcome={outcome?.kind}>
            <span>
              <small>At {FAILURE_ROUND_EVENTS[i]?.at_s} s</small> {FAILURE_ROUND_EVENTS[i]?.label}
            </span>
            <b>{outcome && `${OUTCOME_MARKS[outcome.kind]} ${outcome.text}`}</b>
          </li>
        ))}
      </ol>
    </div>
  )
}
