import { type ComponentType, type ReactNode, useCallback, useContext, useEffect, useMemo, useState } from 'react'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import type { LiveSnapshot } from '../../page-models/live/LiveSession.ts'
import type { LiveIncident } from '../../page-models/live/LiveSystem.ts'
import { LIVE_CHART_POINTS, type LiveTopic, withLiveSetting } from '../../page-models/live/liveTopic.ts'
import { createLiveUrlCodec } from '../../page-models/live/liveUrlState.ts'
import { useAreLiveGoalsMet } from '../../store/liveGoals.ts'
import { openExerciseAsRun } from '../../store/url/openExerciseAsRun.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../ui/controls/LabeledSelect.tsx'
import { PlayButton } from '../../ui/controls/PlayButton.tsx'
import { usePrefersReducedMotion } from '../../ui/hooks/usePrefersReducedMotion.ts'
import { LectureHeadlineContext } from '../../ui/narration/lectureClaimContext.ts'
import { Narration } from '../../ui/narration/Narration.tsx'
import { LabPageFooter, LabPageFrame } from '../../ui/page/LabPageFrame.tsx'
import { usePageBox } from '../../ui/page/pageBox.ts'
import { usePageState } from '../../ui/page/usePageState.ts'
import { usePermissions } from '../../ui/page/usePermissions.ts'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../lab.ts'
import { LiveBoard } from './LiveBoard.tsx'
import { LiveGoals, LiveSliders } from './LiveControls.tsx'
import { formatLiveDuration, LiveGaugeBar, LiveGauges } from './LiveGauges.tsx'
import { LiveIncidentCard, LiveIncidentLabel } from './LiveIncident.tsx'
import { type LiveNodeChangeHandler, LiveNodeGroup } from './LiveNodes.tsx'
import styles from './LivePage.module.css'
import { useLiveSystem } from './useLiveSystem.ts'

export interface LiveFigureProps<Figure> {
  readonly snapshot: LiveSnapshot<Figure>
  /** The red label of a recent incident. The figure chooses its place. */
  readonly incidentLabel?: ReactNode
}

interface LivePageProps<Figure> extends LabPageProps {
  readonly topic: LiveTopic
  readonly title?: string
  /** Explains why the settings meet all goals. It ends a chapter. */
  readonly conclusion?: string
  /** Says what each setting contributes. It follows the conclusion in a banner, also outside a chapter. */
  readonly explanation?: string
  /** Responds to what the student has achieved in a chapter's sandbox, which has no goals. */
  readonly concludeSandbox?: (figure: Figure) => string | undefined
  /** Whether nodes fail on their own. A chapter then leaves out the buttons that make a node fail. */
  readonly hasOwnFailures?: boolean
  /** Whether the goals need no failure. A chapter then leaves out the same buttons. */
  readonly needsNoFailures?: boolean
  readonly Figure: ComponentType<LiveFigureProps<Figure>>
  readonly Legend: ComponentType<LiveFigureProps<Figure>>
}

const SPEED_FACTORS = [1, 2, 4]
const HINT_FOR_GOOD_SETTINGS =
  'These settings are good. Keep all nodes up, and wait for the gauges to confirm the goals.'

/** In a narrow box, a hint is far from its button. */
function scrollNoticeIntoView(title: HTMLElement | null): void {
  title?.parentElement?.scrollIntoView({ block: 'nearest' })
}

/** The page of every live system: its controls, its figure and its gauges, from left to right. */
export function LivePage<State>({
  topic,
  title = 'Live system',
  conclusion,
  explanation,
  concludeSandbox,
  hasOwnFailures,
  needsNoFailures,
  Figure,
  Legend,
  ...page
}: LivePageProps<State>) {
  const codec = useMemo(() => createLiveUrlCodec(topic), [topic])
  const [state, updateState] = usePageState(page, codec)
  const { connection, latest, afterAction, error, isPlaying, speed, pace, setPlayback, park, restart } = useLiveSystem(
    topic,
    state,
  )
  const [wantsHint, setWantsHint] = useState(false)
  const hasGoals = !topic.isSandbox?.(state)
  // A sandbox changes only after an action of the user, and only its figure shows the result.
  const isStill = usePrefersReducedMotion() && hasGoals
  // In a small box, the sentence needs the whole width.
  const isSmall = usePageBox(({ width }) => width < 1200)
  const { canExplore } = usePermissions()
  const isTask = hasGoals && !canExplore
  const shown = (isStill ? afterAction : latest) as LiveSnapshot<State> | undefined
  const keys = useMemo(
    () => ({ play: () => setPlayback((old) => ({ ...old, isPlaying: !old.isPlaying })) }),
    [setPlayback],
  )
  useTimelineKeyboardShortcuts(keys)
  const changeNode = useCallback<LiveNodeChangeHandler>(
    (to, node) => connection?.send({ do: 'changeNode', to, node }),
    [connection],
  )
  const changeSetting = (name: string, value: number) => {
    const changed = withLiveSetting(topic, state, name, value)
    // The worker can then apply the change while the page draws the slider.
    connection?.changeSettings(changed)
    updateState(changed)
    setWantsHint(false)
  }
  const reset = () => {
    // The default settings would end a sandbox.
    if (hasGoals) updateState({ ...codec.read(''), seed: state.seed })
    restart()
    setWantsHint(false)
  }
  const stepThrough = useCallback(
    ({ scenario }: LiveIncident) => {
      flushUrlState()
      park()
      void openExerciseAsRun(() => scenario, 'live')
    },
    [park],
  )
  const figure = useMemo(
    () =>
      shown && (
        <Figure
          snapshot={isStill ? { ...shown, trips: [] } : shown}
          incidentLabel={!isStill && <LiveIncidentLabel topic={topic} snapshot={shown} onOpen={stepThrough} />}
        />
      ),
    [Figure, shown, isStill, topic, stepThrough],
  )
  const failure = error && [`The live system has stopped. ${error}. Reset starts it again.`]
  const obstacle = topic.findHint?.(latest?.settings ?? state)
  const isSolved = hasGoals && latest?.goals.every((goal) => goal === 'met')
  useEffect(() => {
    useAreLiveGoalsMet.setState(!hasGoals || isSolved === true)
    return () => useAreLiveGoalsMet.setState(false)
  }, [hasGoals, isSolved])
  const result = hasGoals ? isSolved && conclusion : shown && concludeSandbox?.(shown.figure)
  const success = (!canExplore || explanation) && result && parseKeyStepHeadline(result, [])
  const sentence = latest?.sentence ?? [topic.introduction]
  // The time before the student's first change is not an attempt.
  const failedTest = sentence[0] !== topic.introduction && latest?.failedTests.find(Boolean)
  const miss =
    failedTest &&
    `This goal must hold for ${formatLiveDuration(LIVE_CHART_POINTS * topic.sample_s)}, not only now. With these settings, ${failedTest.gaugeLabel} reached ${failedTest.worst}.`
  const notice = isSolved
    ? explanation && { kind: 'success', title: '✓ Why it works:', text: explanation }
    : (wantsHint || miss) && {
        kind: 'hint',
        title: wantsHint ? 'Hint:' : 'Goal missed:',
        text: wantsHint ? (obstacle ?? HINT_FOR_GOOD_SETTINGS) : miss,
      }
  const lectureHeadline = useContext(LectureHeadlineContext)
  const headline = failure || success || lectureHeadline || sentence
  const speeds = [topic.speed / 5, ...SPEED_FACTORS.map((factor) => factor * topic.speed)]
  const nodeAction = (label: string, to: 'down' | 'slow') =>
    (canExplore || !(hasOwnFailures || needsNoFailures)) && (
      <Button disabled={!latest?.nodes.some(({ condition }) => condition === 'up')} onClick={() => changeNode(to)}>
        {label}
      </Button>
    )
  const updateButton = isStill && (
    <Button
      title="Your device asks for reduced motion, so the figure is a still picture"
      onClick={() => connection?.updateStillFigure()}
    >
      Refresh still picture
    </Button>
  )
  const actions = (
    <>
      {!canExplore && updateButton}
      {topic.findHint && (
        <Button disabled={isSolved} onClick={() => setWantsHint(true)}>
          Hint
        </Button>
      )}
      {nodeAction('Crash a node', 'down')}
      {nodeAction('Slow down a node', 'slow')}
      <Button weight="quiet" onClick={reset}>
        Reset
      </Button>
    </>
  )
  return (
    <LabPageFrame
      title={title}
      className={styles.page}
      narration={<Narration sentence={headline} />}
      actions={(!isSmall || !canExplore) && actions}
      footer={
        // Without the footer, Space still pauses the system.
        canExplore && (
          <LabPageFooter className={styles.footer} aria-label="Playback">
            <PlayButton playing={isPlaying} onClick={keys.play} />
            <LabeledSelect
              label="Speed"
              options={Object.fromEntries(speeds.map((option) => [`${option}×`, `${option}×`]))}
              value={`${speed}×`}
              onChange={(option) => setPlayback({ isPlaying, speed: Number.parseFloat(option) })}
            />
            {updateButton}
            {isSmall && actions}
          </LabPageFooter>
        )
      }
    >
      <LiveBoard>
        <div className={styles.controls} data-is-task={isTask}>
          <LiveSliders topic={topic} settings={state} onChange={changeSetting} />
          <div className={styles.legend}>{shown && <Legend snapshot={shown} />}</div>
          {hasGoals && <LiveGoals topic={topic} snapshot={latest} speed={pace} />}
        </div>
        {(isTask || notice) && (
          <p className={styles.change} aria-live="polite" data-live-change={notice ? notice.kind : ''}>
            {notice ? (
              <>
                <b ref={wantsHint ? scrollNoticeIntoView : undefined}>{notice.title}</b> {notice.text}
              </>
            ) : (
              sentence[0] !== topic.introduction && sentenceToText(sentence)
            )}
          </p>
        )}
        <LiveNodeGroup className={styles.figure} noun={topic.nodeNoun} isPaused={!isPlaying} onChange={changeNode}>
          {figure}
        </LiveNodeGroup>
        {hasGoals && <LiveGaugeBar topic={topic} snapshot={latest} />}
        {hasGoals && (
          <div className={styles.panel}>
            <section className={styles.gauges} aria-label="Gauges">
              <LiveGauges topic={topic} snapshot={latest} />
              {latest && topic.incidentNoun && (
                <LiveIncidentCard topic={topic} snapshot={latest} onOpen={stepThrough} />
              )}
            </section>
          </div>
        )}
      </LiveBoard>
    </LabPageFrame>
  )
}
