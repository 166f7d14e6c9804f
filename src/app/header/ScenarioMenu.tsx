import { DropdownMenu } from 'radix-ui'
import { useEffect, useState } from 'react'
import type { LabWithContents } from '../../labs/lab.ts'
import type { CourseTopic } from '../../labs/topics.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import type { ThumbnailsByPath } from '../home/thumbnailData.ts'
import { FinishedLessonTick } from '../progress/FinishedLessonTick.tsx'
import { studyProgressStore } from '../progress/studyProgress.ts'
import { openNewScenario } from '../routing/newScenario.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { downloadScenario, openFilePicker } from '../routing/scenarioFiles.ts'
import { AppMenuContent, AppMenuItem } from '../shell/AppMenu.tsx'
import { buildScenarioPickerSections, MAX_PICKER_THUMBNAILS } from './pickerSections.ts'
import styles from './ScenarioMenu.module.css'

export interface ScenarioMenuProps {
  readonly lab: LabWithContents
  readonly topic: CourseTopic | undefined
  /** The name of the built-in scenario or the id of the page that is open. */
  readonly current: string | undefined
  /** True if a run is open, false if a page is open. */
  readonly isRun: boolean
}

/** The content of the scenario picker. It starts with the lessons of the current topic. */
export function ScenarioMenu({ lab, topic, current, isRun }: ScenarioMenuProps) {
  const thumbnails = useThumbnails()
  useEffect(() => studyProgressStore.syncWithOtherTabs(), [])
  return (
    <AppMenuContent className={`${menu.menu} ${styles.gallery}`}>
      <DropdownMenu.RadioGroup className={styles.sections} value={current ?? ''}>
        {topic &&
          buildScenarioPickerSections(lab, topic).map(({ heading, entries }, section) => (
            <DropdownMenu.Group key={heading} aria-label={heading}>
              <DropdownMenu.Label className={menu.title}>{heading}</DropdownMenu.Label>
              {entries.map(({ name, title: label, hint }, i) => (
                <DropdownMenu.RadioItem
                  key={name}
                  value={name}
                  className={menu.item}
                  data-entry={name}
                  onSelect={() => navigateToPath(`/${lab.id}/${name}`)}
                >
                  {section === 0 && i < MAX_PICKER_THUMBNAILS && (
                    <MenuThumbnail path={`/${lab.id}/${name}`} thumbnails={thumbnails} />
                  )}
                  <span>
                    {label}
                    <FinishedLessonTick name={name} />
                  </span>
                  {hint && <span className={menu.hint}>{hint}</span>}
                </DropdownMenu.RadioItem>
              ))}
            </DropdownMenu.Group>
          ))}
      </DropdownMenu.RadioGroup>
      <DropdownMenu.Separator className={menu.separator} />
      <div className={styles.commands}>
        <AppMenuItem hint="Build your own from scratch" onSelect={() => void openNewScenario(lab)}>
          New scenario
        </AppMenuItem>
        {isRun && <AppMenuItem onSelect={createDialogOpener('rename')}>Rename…</AppMenuItem>}
        <AppMenuItem hint="Or drop it on the page" onSelect={openFilePicker}>
          Open a file…
        </AppMenuItem>
        {isRun && (
          <AppMenuItem hint="Includes your actions in this run" onSelect={downloadScenario}>
            Save scenario as a file
          </AppMenuItem>
        )}
      </div>
    </AppMenuContent>
  )
}

/** Loads the thumbnails of scenarios and pages, keyed by URL path. */
function useThumbnails(): ThumbnailsByPath {
  const [thumbnails, setThumbnails] = useState({})
  useEffect(() => {
    // If the thumbnails fail to load, the menu still shows its text.
    void import('virtual:lecture-pictures').then(
      (module) => setThumbnails(module.default),
      () => {},
    )
  }, [])
  return thumbnails
}

/**
 * Shows the thumbnail for a path. If only longer paths have thumbnails, such as `/mesos/four/bursts` for `/mesos/four`,
 * shows the first of those thumbnails.
 */
function MenuThumbnail({ path, thumbnails }: { path: string; thumbnails: ThumbnailsByPath }) {
  const markup = thumbnails[path] ?? Object.entries(thumbnails).find(([other]) => other.startsWith(`${path}/`))?.[1]
  return markup !== undefined && <PrerenderedSvg className={styles.thumbnail} markup={markup} />
}
