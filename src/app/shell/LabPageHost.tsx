import { useEffect, useMemo, useRef, useState } from 'react'
import { isFailureRoundUrl } from '../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { doAllResultChecksPass } from '../../engine/run/resultSnapshot.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { findCourseTopic, formatTopicPath } from '../../labs/topics.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { useCurrentLectureStopStore, useIsStudying } from '../../store/presentedStop.ts'
import { type PageRoute, useIsPresenting } from '../../store/view.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { LectureHeadlineContext } from '../../ui/narration/lectureClaimContext.ts'
import { LabPageTopicContext } from '../../ui/page/LabPageFrame.tsx'
import { usePageBoxMeasurement } from '../../ui/page/pageBox.ts'
import { useScreenToggles } from '../../ui/page/useScreenToggles.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { WhatIfStrip } from '../outcome/WhatIfStrip.tsx'
import { SystemTabs } from '../own-system/SystemTabs.tsx'
import { useIsTopicLinePlain } from '../own-system/useIsTopicLinePlain.ts'
import { TeacherActionsContext, type TeacherActionsProps } from '../practice/own-values/teacherActions.ts'
import { TopicLine } from '../presenter/TopicLine.tsx'
import { savePageStateInUrl } from '../routing/links.ts'
import styles from './LabPageHost.module.css'
import { findLoadedLabPage, loadLabPage } from './labPages.ts'

type LabPageRoute = Extract<PageRoute, { kind: 'lab' }>

const OwnProblemActions = lazyComponent(
  async () => (await import('../practice/own/OwnProblemActions.tsx')).OwnProblemActions,
)
const renderTeacherActions = (props: TeacherActionsProps) => <OwnProblemActions {...props} />

/** A lab page that is not a run, such as an experiment. It is loaded on demand and fills the space below the header. */
export function LabPageHost({ lab, page }: { lab: LabWithContents; page: LabPageRoute }) {
  const entry = findById(lab.pages, page.id)
  const [Content, setContent] = useState(() => entry && findLoadedLabPage(entry))
  useEffect(() => {
    let isCurrent = true
    if (entry === undefined) return
    loadLabPage(lab, entry).then(
      (loaded) => isCurrent && setContent(() => loaded),
      () => showLoadErrorNotice(`“${entry.title}”`),
    )
    return () => {
      isCurrent = false
    }
  }, [lab, entry])
  const isStudying = useIsStudying()
  // In a chapter, the headline of a live system sets the task, so it stays while the student works on it.
  const claim = useKeyStepHeadline(page, isStudying && entry?.isLive === true)
  const isKeyStep = useCurrentLectureStopStore((stop) => stop.page !== undefined)
  const needsControls = useScreenToggles().controls ?? entry?.isLive
  const hidesControls = isStudying && !needsControls
  const presenting = useIsPresenting()
  const main = useRef<HTMLElement>(null)
  usePageBoxMeasurement(main, presenting)
  const topic = findCourseTopic(lab.id, page.id)
  const hasTabs = !useIsTopicLinePlain() && topic?.live === page.id && !isFailureRoundUrl(page.rest)
  const tabs = hasTabs && <SystemTabs topic={topic} current="live" />
  return (
    <main
      ref={main}
      className={styles.page}
      tabIndex={-1}
      data-page={`${page.lab}/${page.id}`}
      data-key-step={isKeyStep || undefined}
      data-needs-controls={needsControls || undefined}
      data-controls-hidden={hidesControls || undefined}
      data-ready={Content ? 'true' : undefined}
    >
      <SharedSvgDefs />
      {!presenting && <WhatIfStrip />}
      {presenting && <TopicLine topic={`${topic?.title} · ${entry?.title ?? ''}`} />}
      {Content && (
        <LectureHeadlineContext value={claim}>
          <LabPageTopicContext value={topic && { title: topic.title, path: formatTopicPath(topic), tabs }}>
            <TeacherActionsContext value={renderTeacherActions}>
              <Content
                runs={entry?.runs}
                lab={lab.id}
                urlState={page.rest}
                saveUrlState={(rest) => savePageStateInUrl(page.lab, page.id, rest)}
              />
            </TeacherActionsContext>
          </LabPageTopicContext>
        </LectureHeadlineContext>
      )}
    </main>
  )
}

/** A task, and a question or answer with controls, asks the student to try other settings. */
function invitesChanges(keyStep: LectureKeyStep | undefined): boolean {
  const hasControls = keyStep?.show?.controls === true
  return { plain: false, question: hasControls, answer: hasControls, task: true, problem: false }[
    keyStep?.kind ?? 'plain'
  ]
}

/**
 * Returns the headline of the lecture's current key step. Returns undefined if the user has changed the page's
 * settings uninvited, or if the key step's checks fail. The checks can take seconds, so the headline is shown while they run.
 */
function useKeyStepHeadline({ lab, id, rest }: LabPageRoute, isPermanent: boolean): Sentence | undefined {
  const current = useCurrentLectureStopStore(({ page }) => page?.keySteps[page.currentIndex])
  // While a screen loads, the page still has the previous settings. Its own sentence would be spoken in between.
  const isLoading = useCurrentLectureStopStore((stop) => stop.isLoading)
  const keyStep = isLoading || current?.at === rest || invitesChanges(current) ? current : undefined
  const [refuted, setRefuted] = useState<ScenarioKeyStep>()
  useEffect(() => {
    if (keyStep === undefined || keyStep.check.length === 0) return
    let isCurrent = true
    const verify = async () => {
      const { PAGE_RESULTS_CALCULATOR_LOADERS } = await import('../../page-models/resultCalculators.ts')
      const computeResults = await PAGE_RESULTS_CALCULATOR_LOADERS[`${lab}/${id}`]?.()
      const results = isCurrent ? await computeResults?.(keyStep.at) : undefined
      if (isCurrent && results && !doAllResultChecksPass(keyStep, results)) setRefuted(keyStep)
    }
    verify().catch(() => isCurrent && setRefuted(keyStep))
    return () => {
      isCurrent = false
    }
  }, [lab, id, keyStep])
  const shown = isPermanent ? current : keyStep === refuted ? undefined : keyStep
  return useMemo(() => shown && parseKeyStepHeadline(shown.claim, []), [shown])
}
