import { type ComponentType, useEffect, useState } from 'react'
import type { Sentence } from '../../engine/kernel/role.ts'
import { doAllResultChecksPass } from '../../engine/run/runFacts.ts'
import type { LabPageEntry, LabPageProps, LabWithContents } from '../../labs/lab.ts'
import { parseKeyStepHeadline } from '../../scene/keyStepClaims.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { usePlayer } from '../../store/player/player.ts'
import type { PageRoute } from '../../store/view.ts'
import { LectureHeadlineContext } from '../../ui/narration/lectureClaimContext.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { isInLecture } from '../lecture/lectureStore.ts'
import { savePageStateInUrl } from '../routing/links.ts'
import styles from './LabExtraPage.module.css'

const loadComparePage = async (): Promise<ComponentType<LabPageProps>> =>
  (await import('../compare/CompareRunsPage.tsx')).CompareRunsPage

/** A lab page that is not a run, such as an experiment. It is loaded on demand and fills the space below the header. */
export function LabExtraPage({ lab, page }: { lab: LabWithContents; page: Extract<PageRoute, { kind: 'lab' }> }) {
  const entry = lab.pages.find(({ id }) => id === page.id)
  const [Content, setContent] = useState<ComponentType<LabPageProps>>()
  useEffect(() => {
    let isCurrent = true
    if (entry === undefined) return
    const { load = loadComparePage } = entry
    load().then(
      (loaded) => isCurrent && setContent(() => loaded),
      () => showLoadErrorNotice(`“${entry.title}”`),
    )
    return () => {
      isCurrent = false
    }
  }, [entry])
  const claim = useVerifiedClaim(entry, page.rest)
  return (
    <main
      className={styles.page}
      tabIndex={-1}
      data-page={`${page.lab}/${page.id}`}
      data-ready={Content ? 'true' : undefined}
    >
      <SharedSvgDefs />
      {Content && (
        <LectureHeadlineContext value={claim}>
          <Content
            key={lab.id}
            runs={entry?.runs}
            lab={lab.id}
            urlState={page.rest}
            saveUrlState={(rest) => savePageStateInUrl(page.lab, page.id, rest)}
          />
        </LectureHeadlineContext>
      )}
    </main>
  )
}

/**
 * Finds the key step that matches the page's URL state and checks its headline against the page's results. Returns the
 * headline if it is true. Returns undefined otherwise, and outside Key steps mode.
 */
function useVerifiedClaim(entry: LabPageEntry | undefined, rest: string): Sentence | undefined {
  // Use Key steps mode only during a lecture. Outside a lecture, the mode may simply be left over from an earlier run.
  const isKeyStepMode = usePlayer((player) => player.steppingMode === 'beats') && isInLecture()
  const [verified, setVerified] = useState<{ readonly rest: string; readonly claim: Sentence }>()
  useEffect(() => {
    let isCurrent = isKeyStepMode
    const verify = async () => {
      const page = await entry?.loadKeySteps?.()
      const keyStep = page?.beats.find((beat) => beat.rest === rest)
      if (!isCurrent || page === undefined || keyStep === undefined) return
      const holds = doAllResultChecksPass(keyStep, await page.facts(rest))
      if (isCurrent && holds) setVerified({ rest, claim: parseKeyStepHeadline(keyStep.claim, []) })
    }
    // If the key steps fail to load, the page still shows its own description.
    verify().catch(() => undefined)
    return () => {
      isCurrent = false
    }
  }, [entry, rest, isKeyStepMode])
  return isKeyStepMode && verified?.rest === rest ? verified.claim : undefined
}
