import { useMemo, useState } from 'react'
import { parseKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import {
  concludeFailureRound,
  FAILURE_ROUND_LENGTH_s,
  FAILURE_ROUND_TIMES,
  type FailureRoundFrame,
  failureRoundTopic,
  failureRoundUrlCodec,
  listFailureOutcomes,
  recordFailureRound,
} from '../../../page-models/hdfs/live/failureRound.ts'
import { LIVE_DOWNTIME_s } from '../../../page-models/hdfs/live/liveCluster.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { Narration, NarrationOrLectureHeadline } from '../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../ui/page/LabPageFrame.tsx'
import { useAutoplay } from '../../../ui/page/useAutoplay.ts'
import { usePageState } from '../../../ui/page/usePageState.ts'
import { useTimelineKeyboardShortcuts } from '../../../ui/page/useTimelineKeyboardShortcuts.ts'
import type { LabPageProps } from '../../lab.ts'
import { LiveSliders } from '../../live/LiveControls.tsx'
import styles from './FailureRoundPage.module.css'
import { LiveHdfsCluster } from './LiveHdfsCluster.tsx'

const SPEED = 8
const [, ONE_DISK_s, TWO_DISKS_s] = FAILURE_ROUND_TIMES
const EVENTS = [
  `A restart takes ${LIVE_DOWNTIME_s.restart} s`,
  'One disk fails',
  `${TWO_DISKS_s - ONE_DISK_s} s later, two more fail`,
]
const HEALTH_LABELS = { full: 'safe', atRisk: 'at risk', lost: 'lost' }
const OUTCOME_MARKS = { pending: '', passed: '✓', late: '◐', failed: '✕' }

/** One round of failures that the user starts. Each round has a new cluster, so a lost block is never replaced. */
export function FailureRoundPage(props: LabPageProps) {
  const [settings, update] = usePageState(props, failureRoundUrlCodec)
  const { replicas, timeout } = settings
  const frames = useMemo(() => recordFailureRound(replicas, timeout), [replicas, timeout])
  // Only the end of a round goes into the URL, so that a task keeps its verdict while the student looks back.
  const [playhead, setPlayhead] = useState({ settings, second: settings.round })
  const now_s = playhead.settings === settings ? playhead.second : settings.round
  const isOver = now_s === FAILURE_ROUND_LENGTH_s
  const moveTo = (second: number) =>
    second === FAILURE_ROUND_LENGTH_s ? update({ round: second }) : setPlayhead({ settings, second })
  const [isPlaying, play] = useAutoplay(1000 / SPEED, () => {
    if (!isOver) moveTo(now_s + 1)
    return !isOver
  })
  const changeSetting = (name: string, value: number) => {
    play(false)
    update({ [name]: value, round: 0 })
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
  const frame = frames[now_s]
  const conclusion = isOver ? concludeFailureRound(frames, settings) : undefined
  return (
    <LabPageFrame
      title="A round of failures"
      narration={
        conclusion ? (
          <Narration sentence={parseKeyStepHeadline(conclusion.headline, [])} />
        ) : (
          <NarrationOrLectureHeadline sentence={[failureRoundTopic.introduction]} />
        )
      }
      tools={
        <div className={styles.controls}>
          <LiveSliders topic={failureRoundTopic} settings={settings} onChange={changeSetting} />
          <Button weight="solid" onClick={togglePlayback}>
            {isPlaying ? 'Pause' : isOver ? 'Replay' : now_s > 0 ? 'Continue' : 'Start'}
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
          <span>{now_s} s</span>
        </p>
        <RoundTimeline frames={frames} now_s={now_s} onSeek={seek} />
        <div className={styles.cluster}>
          {frame && <LiveHdfsCluster snapshot={{ figure: frame.figure, settings }} result={conclusion?.namenode} />}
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
  const columns = [...FAILURE_ROUND_TIMES, FAILURE_ROUND_LENGTH_s].map(
    (at_s, i, all) => `minmax(0, ${at_s - (all[i - 1] ?? 0)}fr)`,
  )
  return (
    <div className={styles.timeline}>
      <svg viewBox={`0 0 ${FAILURE_ROUND_LENGTH_s} 1`} preserveAspectRatio="none" aria-hidden="true">
        {frames.slice(0, now_s).map(({ health }, second) => (
          <rect key={second} x={second} width={1} height={1} data-health={health} />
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
            {EVENTS[i]}
            <b>{outcome && `${OUTCOME_MARKS[outcome.kind]} ${outcome.text}`}</b>
          </li>
        ))}
      </ol>
    </div>
  )
}
