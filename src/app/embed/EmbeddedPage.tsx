import { useEffect } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { findLabById, LABS } from '../../labs/registry.ts'
import { useLoadedRun, useRunWithoutCursor } from '../../store/session/session.ts'
import { setPresenterMode, useView } from '../../store/view.ts'
import { ProtocolLayerProvider } from '../layer/ProtocolLayerProvider.tsx'
import { useCurrentProtocolLayer } from '../layer/useCurrentProtocolLayer.ts'
import { LECTURE_URL_HANDLERS } from '../lecture/routing/lectureRouting.ts'
import { formatAppUrl } from '../routing/appCopy.ts'
import { getCurrentLink } from '../routing/currentLink.ts'
import { useUrlSync } from '../routing/links.ts'
import { BackToExerciseLink } from '../run-page/BackToExerciseLink.tsx'
import { LabPageHost } from '../shell/LabPageHost.tsx'
import { Logo } from '../shell/Logo.tsx'
import { useLabViews, useLabWithContents } from '../shell/labLoaders.ts'
import styles from './MinimalRunPage.module.css'
import { MinimalRunPage } from './MinimalRunPage.tsx'

/** Shows a run or a live system inside an iframe on another site. */
export function EmbeddedPage() {
  useUrlSync(LABS, LECTURE_URL_HANDLERS)
  const page = useView((view) => view.page)
  const opened = useRunWithoutCursor()
  const views = useLabViews(findLabById(opened?.scenario.lab))
  const layer = useCurrentProtocolLayer()
  const lab = useLabWithContents(page?.kind === 'lab' ? findLabById(page.lab) : undefined)
  const isLive = page?.kind === 'lab' && findById(lab?.pages ?? [], page.id)?.isLive
  // A run turns presenter mode on, which would hide the controls of a live system.
  useEffect(() => {
    if (isLive) setPresenterMode(false)
  }, [isLive])
  const link = <OpenStepInAppLink />
  const home = opened ? <BackToExerciseLink opened={opened}>{link}</BackToExerciseLink> : link
  return (
    <ProtocolLayerProvider lens={layer?.lens}>
      <MinimalRunPage views={layer?.views ?? views} home={home}>
        {isLive && lab ? (
          <div className={styles.live}>
            <LabPageHost lab={lab} page={page} />
            {link}
          </div>
        ) : (
          page && (
            <main className={styles.other}>
              <p>Only runs and live systems can be embedded. Open this page in Clusterscope instead.</p>
              <OpenInAppLink link={formatAppUrl('', location.hash)} />
            </main>
          )
        )}
      </MinimalRunPage>
    </ProtocolLayerProvider>
  )
}

function OpenStepInAppLink() {
  // Render at every step, because the link contains the step number.
  useLoadedRun()
  return <OpenInAppLink link={getCurrentLink()} />
}

/** The product name, as a link that opens the same step in the full app. */
function OpenInAppLink({ link = formatAppUrl() }: { link?: string }) {
  return (
    <a className={styles.home} href={link} target="_blank" rel="noopener" title="Open this step in Clusterscope">
      <Logo />
      <span>Clusterscope</span>
    </a>
  )
}
