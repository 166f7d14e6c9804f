import { ChevronDown, Maximize2, SlidersHorizontal } from 'lucide-react'
import { useEffect } from 'react'
import type { ComparedRunLetter } from '../../store/compareSide.ts'
import { redirectEditsToOtherRun } from '../../store/session/editScenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { formatLink } from '../../store/url/link.ts'
import { Button } from '../../ui/controls/Button.tsx'
import parameters from '../../ui/menus/ParameterMenu.module.css'
import { Popup } from '../../ui/menus/Popup.tsx'
import { AppMenu } from '../shell/AppMenu.tsx'
import styles from './CompareSide.module.css'
import { formatComparedRunTitle } from './compareText.ts'
import { formatLinkToRunStart } from './compareUrlState.ts'
import { RunChoiceMenuItems } from './RunMenuItems.tsx'
import type { LoadedComparedRun } from './useLoadedComparedRun.ts'

interface Props {
  readonly name: ComparedRunLetter
  readonly side: LoadedComparedRun
  readonly other: LoadedComparedRun
  readonly opened: LoadedRun
  readonly waits: boolean
  onChoose(path: string | undefined): void
}

/** The header of one of the two compared runs: its title, a menu for choosing another run, and its settings. */
export function ComparedRunHeader({ name, side, other, opened, waits, onChoose }: Props) {
  const title = formatComparedRunTitle(side, other)
  const isFinished = opened.frame.revealsFuture && opened.frame.next === undefined
  return (
    <div className={styles.head}>
      <AppMenu
        trigger={
          <button
            type="button"
            className={styles.title}
            title={opened.scenario.title}
            aria-label={`${name} ${title}: choose a run`}
          >
            <b>{name}</b> <span>{title}</span>
            <ChevronDown size={16} data-aside />
          </button>
        }
      >
        <RunChoiceMenuItems side={side} other={other} onChoose={onChoose} />
      </AppMenu>
      <span className={styles.waits}>{waits && (isFinished ? 'finished' : 'waiting')}</span>
      {opened.scenario.goal === undefined && (
        <Popup
          trigger={
            <Button aria-label={`Settings of run ${name}`} data-aside>
              <SlidersHorizontal size={16} />
              <span className={styles.word}>Settings</span>
            </Button>
          }
          className={`${parameters.parameters} ${styles.settings}`}
          aria-label={`Settings of run ${name}`}
          align="end"
        >
          <SideSettings side={side} onChoose={onChoose} />
        </Popup>
      )}
      <a
        className={styles.alone}
        href={`#${formatLink(opened)}`}
        aria-label={`Open run ${name} on its own`}
        title={`Open run ${name} on its own at this step`}
        data-aside
      >
        <Maximize2 size={16} />
      </a>
    </div>
  )
}

/**
 * The lab's parameter controls for one of the two compared runs. While the controls are open, edits change that run,
 * not the app's main run.
 */
function SideSettings({ side: { opened, views }, onChoose }: Pick<Props, 'side' | 'onChoose'>) {
  useEffect(
    () => redirectEditsToOtherRun({ opened, onEdited: (next) => onChoose(formatLinkToRunStart(next)) }),
    [opened, onChoose],
  )
  const { Sliders, Parameters = views.Parameters } = views.compareView ?? {}
  return (
    <>
      {Sliders && <Sliders />}
      <Parameters />
    </>
  )
}
