import { ChevronDown } from 'lucide-react'
import { type ComponentType, useState } from 'react'
import { findById } from '../../engine/text/collections.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { listOfferedScenarios } from '../../labs/offeredScenarios.ts'
import { findCourseTopic, findCourseTopicOfScenario } from '../../labs/topics.ts'
import { isBuildScenarioName } from '../../narration/story/finishedRun.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { useSession } from '../../store/session/session.ts'
import type { PageRoute } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { AppMenuRoot } from '../shell/AppMenu.tsx'
import type { ScenarioMenuProps } from './ScenarioMenu.tsx'
import styles from './ScenarioPicker.module.css'

/** The header's button with the title of the open scenario or page. Its menu is loaded when it is first opened. */
export function ScenarioPicker({ lab, page }: { lab: LabWithContents; page: PageRoute | undefined }) {
  const scenarioTitle = useSession((session) => session.opened?.scenario.title)
  const openedFrom = useSession((session) => session.opened?.source.builtIn)
  const basedOn = useSession((session) => session.opened?.scenario.basedOn)
  const isOwnLesson = useSession((session) => session.opened?.scenario.own_lesson !== undefined)
  const entry = page?.kind === 'lab' ? findById(lab.pages, page.id) : undefined
  const topicOfRun = useSession(
    ({ opened }) => opened && findCourseTopicOfScenario(opened.scenario, openedFrom ?? basedOn),
  )
  const title = entry?.title ?? scenarioTitle
  const source = entry?.id ?? openedFrom
  const topic =
    entry === undefined && topicOfRun?.lab === lab.id ? topicOfRun : findCourseTopic(lab.id, source ?? basedOn)
  // Show "edited" only for a changed built-in scenario, not for a scenario that the user created or renamed.
  const isEdited =
    source === undefined &&
    !isOwnLesson &&
    !isBuildScenarioName(basedOn) &&
    (basedOn !== undefined || listOfferedScenarios(lab).some((builtIn) => builtIn.title === title))
  const [isOpen, setOpen] = useState(false)
  const [Menu, setMenu] = useState<ComponentType<ScenarioMenuProps>>()
  // Load the menu without React.lazy, which would cache a failed load and never try again.
  const onOpenChange = (shouldOpen: boolean) => {
    setOpen(shouldOpen)
    if (!shouldOpen) return
    import('./ScenarioMenu.tsx').then(
      ({ ScenarioMenu }) => setMenu(() => ScenarioMenu),
      () => {
        setOpen(false)
        showLoadErrorNotice('the list of lessons')
      },
    )
  }
  return (
    <AppMenuRoot
      open={isOpen}
      onOpenChange={onOpenChange}
      trigger={
        <Button weight="quiet" className={styles.picker} title="Lessons" data-scenario-picker>
          <span className={styles.title}>{title ?? 'Lessons'}</span>
          {isEdited && <small>edited</small>}
          <ChevronDown size={16} />
        </Button>
      }
    >
      {isOpen && Menu && topic && <Menu lab={lab} topic={topic} current={source} />}
    </AppMenuRoot>
  )
}
