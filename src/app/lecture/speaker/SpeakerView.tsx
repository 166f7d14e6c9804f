import { useEffect } from 'react'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { parseKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import { usePreferences } from '../../../store/preferences.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { combineCleanups, listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { HasFormulasContext, TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { useMeasuredWidth } from '../../../ui/hooks/useElementSize.ts'
import { NarrationWithoutAriaLive } from '../../../ui/narration/Narration.tsx'
import { KeyCaps } from '../../commands/KeyCaps.tsx'
import { findCommandForKeyEvent, trackPointerOrKeyboardUse } from '../../commands/keyEvents.ts'
import { QrCode } from '../../dialogs/QrCode.tsx'
import { formatAppUrl } from '../../routing/appCopy.ts'
import { useApplyTheme } from '../../shell/useTheme.ts'
import { AppCopyFrame } from '../AppCopyFrame.tsx'
import { findQuestionOfScreen } from '../activity/questionState.ts'
import { listSolutionNotes } from '../activity/solutionNotes.ts'
import { LectureScreenPreview } from '../LectureScreenPreview.tsx'
import { findKeyStepOfScreen } from '../lectureScreens.ts'
import { LECTURE_END_TITLE } from '../lectureStore.ts'
import {
  buildSpeakerOutline,
  countReachedKeySteps,
  describeNextScreen,
  type PresentationState,
} from './presentationState.ts'
import { SpeakerClock } from './SpeakerClock.tsx'
import { SpeakerPoll } from './SpeakerPoll.tsx'
import styles from './SpeakerView.module.css'
import { computeProgressInScreens, type LectureProgressInScreens, suggestPlannedMinutes } from './schedule.ts'
import { TypedScreenNumber } from './TypedScreenNumber.tsx'
import { type PresentationConnection, usePresentationConnection } from './usePresentationConnection.ts'

/** The preview of the presentation window is rendered at this width and then scaled down. */
const PRESENTATION_WIDTH_px = 1920

const NEXT_PREVIEW_TITLE = 'Preview of the next step'

interface PresentationMirrorProps {
  name: string
  link: string | undefined
  isAhead?: boolean
  /** In a lecture, the iframe gets its first screen from the presentation window, and needs no link. */
  isInLecture?: boolean
}

/** A scaled-down iframe that shows the current or the next step of the presentation window. */
function PresentationMirror({ name, link, isAhead = false, isInLecture = false }: PresentationMirrorProps) {
  const [box, width] = useMeasuredWidth()
  // Without a path, the single file would open the lecture that it contains.
  const hash = link === undefined || (isInLecture && link.includes('#/lecture')) ? '#/' : new URL(link).hash
  return (
    <div className={styles.mirror} ref={box}>
      <AppCopyFrame
        title={isAhead ? NEXT_PREVIEW_TITLE : 'Audience view'}
        url={formatAppUrl(`follow=${name}${isAhead ? '&ahead' : ''}`, hash)}
        style={{ transform: `scale(${width / PRESENTATION_WIDTH_px})` }}
      />
      {link === undefined && !isInLecture && <p>This run is too large to preview here.</p>}
    </div>
  )
}

/** The speaker view, for a second screen. It shows the audience's view, the notes, the next key step and a timer. */
export function SpeakerView() {
  useApplyTheme()
  const connection = usePresentationConnection()
  const { name, shown, lecture, run } = connection
  const progress = lecture && shown?.position && computeProgressInScreens(lecture, shown.position.screen)
  const question = lecture && shown?.position && findQuestionOfScreen(lecture, shown.position.screen)
  const { periodBlanksScreen } = usePreferences()
  useForwardedKeys(run)
  useEffect(() => {
    document.title = 'Speaker view · Clusterscope'
  }, [])
  return (
    <main className={styles.speaker} data-ready={shown !== undefined}>
      <h1 className="visually-hidden">Speaker view</h1>
      <HasFormulasContext value={shown?.position !== undefined && lecture?.formulas === true}>
        <div className={styles.stage}>
          <SpeakerHeader shown={shown} progress={progress} onOpenScreen={connection.openScreen} />
          <div className={styles.screen}>
            {name === undefined ? (
              <NoPresentationMessage shown={shown} />
            ) : (
              shown && (
                <PresentationMirror
                  key={name}
                  name={name}
                  link={shown.link}
                  isInLecture={shown.position !== undefined}
                />
              )
            )}
          </div>
          {shown && <Notes shown={shown} lecture={lecture} />}
          {shown && <KeyStepOutline shown={shown} lecture={lecture} />}
        </div>
        <div className={styles.side}>
          <SpeakerClock progress={progress} suggestedMinutes={suggestPlannedMinutes(lecture)} />
          {shown && <NextPreview shown={shown} lecture={lecture} name={name} />}
          {shown &&
            (question ? (
              <SpeakerPoll question={question} connection={connection} />
            ) : (
              <QrSection shown={shown} run={run} />
            ))}
          <dl className={styles.keys}>
            {SHORTCUT_HINTS.map(({ keys, words }) => (
              <div key={words}>
                <dt>
                  <KeyCaps keys={keys[0] === 'k' && periodBlanksScreen ? [...keys, '.'] : keys} />
                </dt>
                <dd>{words}</dd>
              </div>
            ))}
          </dl>
        </div>
      </HasFormulasContext>
    </main>
  )
}

const SHORTCUT_HINTS = [
  { keys: ['ArrowLeft', 'ArrowRight'], words: 'Back, forward' },
  { keys: ['k'], words: 'Blank the screen' },
  { keys: ['r'], words: 'QR code' },
  { keys: ['m'], words: 'Open step' },
  { keys: ['b'], words: 'Main steps / All messages' },
] as const

/** Forwards the shortcuts for stepping, the QR code, the blank screen and the settings to the presentation window. */
function useForwardedKeys(run: PresentationConnection['run']): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const command = findCommandForKeyEvent(event)
      if (command === undefined || (command.group !== 'steps' && !['qr', 'blank', 'settings'].includes(command.id)))
        return
      event.preventDefault()
      run(command.id)
    }
    // The shortcut settings are changed in the presentation window.
    const storage = () => void usePreferences.persist.rehydrate()
    return combineCleanups(trackPointerOrKeyboardUse(), listenToWindow({ keydown: press, storage }))
  }, [run])
}

interface ShownLectureProps {
  readonly shown: PresentationState
  readonly lecture: LectureDocument | undefined
}

function SpeakerHeader({
  shown,
  progress,
  onOpenScreen,
}: {
  shown: PresentationState | undefined
  progress: LectureProgressInScreens | undefined
  onOpenScreen: PresentationConnection['openScreen']
}) {
  const { keySteps = [], pace } = shown ?? {}
  return (
    <p className={styles.head}>
      <b>{shown?.title ?? 'Clusterscope'}</b>
      {shown?.isBlank && <b role="status">The audience sees a blank screen. Press K to show it again.</b>}
      {progress && <TypedScreenNumber screenCount={progress.all} onEnter={onOpenScreen} />}
      {progress && (
        <span>
          Screen {Math.min(progress.done + 1, progress.all)} of {progress.all}
        </span>
      )}
      {shown && keySteps.length > 0 && (
        <>
          <span>
            Main step {countReachedKeySteps(shown)} of {keySteps.length}
          </span>
          <span className={styles.pace}>Mode: {pace === 'keySteps' ? 'Main steps' : 'All messages'}</span>
        </>
      )}
    </p>
  )
}

/** Replaces the preview of the audience's screen when no presentation window is open. */
function NoPresentationMessage({ shown }: { shown: PresentationState | undefined }) {
  const hash = shown?.link === undefined ? '' : new URL(shown.link).hash
  return (
    <div className={styles.closed} role="status">
      <p>{shown ? 'The presentation window was closed.' : 'No presentation window is open.'}</p>
      <Button
        weight="solid"
        onClick={() => window.open(formatAppUrl('', hash), '_blank', 'popup,width=1440,height=900')}
      >
        {shown ? 'Reopen the presentation' : 'Open a presentation window'}
      </Button>
    </div>
  )
}

const plainTone = () => 'plain' as const

function Notes({ shown, lecture }: ShownLectureProps) {
  const screen = shown.position?.screen
  const summary = screen && screen.stop === undefined ? lecture?.sections[screen.section]?.summary : undefined
  const definition = shown.isChanged ? undefined : shown.keySteps[countReachedKeySteps(shown) - 1]?.definition
  const solution = listSolutionNotes(lecture && screen && findKeyStepOfScreen(lecture, screen))
  return (
    <section className={styles.notes} aria-label="Notes" tabIndex={-1}>
      {definition?.question && (
        <p className={styles.ask}>
          Ask the class: <TextWithFormulas text={definition.question} />
        </p>
      )}
      {shown.claim && <NarrationWithoutAriaLive sentence={shown.claim} toneOf={plainTone} />}
      {summary && (
        <p className={styles.say}>
          <TextWithFormulas text={summary} />
        </p>
      )}
      {definition?.notes && (
        <p className={styles.say}>
          <TextWithFormulas text={definition.notes} />
        </p>
      )}
      {solution.map((note) => (
        <p key={note} className={styles.say}>
          <TextWithFormulas text={note} />
        </p>
      ))}
    </section>
  )
}

/** A row with the key steps of the run, followed by the next item of the lecture. */
function KeyStepOutline({ shown, lecture }: ShownLectureProps) {
  return (
    <ol className={styles.line} aria-label="Main steps">
      {buildSpeakerOutline(shown, lecture).map(({ name, tense, isStop }, i) => (
        <li key={i} data-tense={tense} data-stop={isStop} aria-current={tense === 'now' ? 'step' : undefined}>
          <span>
            <TextWithFormulas text={name} />
          </span>
        </li>
      ))}
    </ol>
  )
}

function NextPreview({ shown, lecture, name }: ShownLectureProps & { name: string | undefined }) {
  const words = describeNextScreen(shown, lecture)
  const screen = shown.ahead === undefined ? shown.position?.next : undefined
  return (
    <section className={styles.next} aria-label="Next">
      <h2>{shown.position ? 'Next screen' : 'Next main step'}</h2>
      <div className={styles.coming}>
        {words !== undefined ? (
          <NarrationWithoutAriaLive sentence={parseKeyStepHeadline(words)} toneOf={plainTone} />
        ) : (
          <p>{shown.position ? LECTURE_END_TITLE : 'There are no more main steps.'}</p>
        )}
        {lecture !== undefined && screen !== undefined && (
          <div className={styles.ahead}>
            <LectureScreenPreview lecture={lecture} screen={screen} title={NEXT_PREVIEW_TITLE} />
          </div>
        )}
        {name !== undefined && shown.ahead !== undefined && (
          <div className={styles.ahead}>
            <PresentationMirror key={name} name={name} link={shown.ahead} isAhead />
          </div>
        )}
      </div>
    </section>
  )
}

function QrSection({ shown, run }: { shown: PresentationState; run: PresentationConnection['run'] }) {
  return (
    <section className={styles.code} aria-label="QR code">
      <QrCode link={shown.link} className={styles.modules}>
        <div>
          <h2>QR code for this step</h2>
          <p>Students can scan it and continue on their own.</p>
          <Button onClick={() => run('qr')}>{shown.isQrFullScreen ? 'Hide from audience' : 'Show to audience'}</Button>
        </div>
      </QrCode>
    </section>
  )
}
