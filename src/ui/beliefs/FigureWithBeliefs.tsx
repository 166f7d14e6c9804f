import { X } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { type BeliefSource, findNodeOfCard, readBeliefs } from '../../scene/beliefs.ts'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { findTogglesOfScreen } from '../../store/player/keyStepDisplay.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { registerSearchableCommands } from '../../store/searchableCommands.ts'
import { useSession } from '../../store/session/session.ts'
import { useIsOwnSystem } from '../../store/session/useIsOwnSystem.ts'
import { useChosenNode, useSetViewToggle, useView } from '../../store/view.ts'
import { IconButton } from '../controls/IconButton.tsx'
import { usePermissions } from '../page/usePermissions.ts'
import { BeliefCard } from './BeliefCard.tsx'
import { BELIEFS_TOGGLE, NodeOfCardContext } from './beliefContext.ts'
import styles from './FigureWithBeliefs.module.css'

interface FigureWithBeliefsProps {
  readonly source: BeliefSource
  /** Whether a panel already takes the space beside the figure. */
  readonly hasPanel: boolean
  readonly children: ReactNode
}

/** Like a side panel, the card could give away an answer. Beside a question or a task, only the screen can ask for it. */
function useIsCardAllowed(): boolean {
  const hasActivity = useCurrentLectureStopStore((stop) => stop.hasActivity)
  const isAllowed = useAtCursor(
    (opened, player) =>
      opened.frame.revealsFuture && (!hasActivity || findTogglesOfScreen(opened, player)?.[BELIEFS_TOGGLE.name]),
  )
  return isAllowed === true
}

/** Shows the card beside the figure: for a node that the user has selected, for a key step, and in "Build your own". */
export function FigureWithBeliefs({ source, hasPanel, children }: FigureWithBeliefsProps) {
  const chosen = useChosenNode()
  const isOwnSystem = useIsOwnSystem()
  const isRequested = useView(({ toggles }) => toggles[BELIEFS_TOGGLE.name]) ?? isOwnSystem
  const isAllowed = useIsCardAllowed()
  // In "Build your own", a click on any node brings a closed card back.
  const isShown = isRequested || (isOwnSystem && chosen !== undefined)
  const config = useSession(({ opened }) => opened?.scenario.config)
  const isReplaced = useView(({ toggles }) => config !== undefined && source.isReplaced?.(toggles, config))
  const node = useSession(({ opened }) =>
    opened && isAllowed && !hasPanel && !isReplaced && (isShown || readBeliefs(source, opened.frame, chosen))
      ? findNodeOfCard(source, opened.frame, chosen)
      : undefined,
  )
  const [select, setToggle] = [useView((view) => view.select), useSetViewToggle()]
  const { canInspect } = usePermissions()
  useEffect(() => {
    if (!isAllowed) return
    const title = `${isRequested ? 'Hide' : 'Show'}: ${BELIEFS_TOGGLE.label}`
    const run = () => setToggle(BELIEFS_TOGGLE.name, !isRequested)
    return registerSearchableCommands(() => [{ title, group: 'layers', run }])
  }, [isAllowed, isRequested, setToggle])
  const close = () => {
    select(undefined)
    if (isRequested) setToggle(BELIEFS_TOGGLE.name, false)
  }
  return (
    <div className={styles.container}>
      <div className={styles.parts}>
        <div className={styles.figure}>
          <NodeOfCardContext value={node}>{children}</NodeOfCardContext>
        </div>
        {node !== undefined && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a long card scrolls, also with the keyboard
          <div className={styles.card} tabIndex={0} role="group" aria-label="Beliefs" data-belief-card>
            <BeliefCard {...{ source, node }}>
              {canInspect && (
                <IconButton className={styles.close} label="Close the beliefs" data-control onClick={close}>
                  <X size={16} />
                </IconButton>
              )}
            </BeliefCard>
          </div>
        )}
      </div>
    </div>
  )
}
