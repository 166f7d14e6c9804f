import { CircleDot, Eraser, type LucideIcon, PenLine, Presentation, Trash2, Undo2, X } from 'lucide-react'
import { formatKeyName } from '../commands/keyEvents.ts'
import styles from './InkLayer.module.css'
import { clearInk, type InkLocation, undoInk } from './inkStorage.ts'
import { closeInkTools, selectInkTool, toggleBoard, useInkTools } from './inkTools.ts'
import type { ScreenInk } from './useScreenInk.ts'

interface ToolButtonProps {
  readonly Icon: LucideIcon
  readonly label: string
  readonly shortcut?: string
  readonly isPressed?: boolean
  readonly isEnabled?: boolean
  readonly onClick: () => void
}

/** It is never `disabled`, because Firefox sends no keys while a disabled button has the focus. */
function ToolButton({ Icon, label, shortcut, isPressed, isEnabled = true, onClick }: ToolButtonProps) {
  return (
    <button
      type="button"
      aria-label={label}
      title={shortcut ? `${label} (${formatKeyName(shortcut)})` : label}
      aria-pressed={isPressed}
      aria-disabled={!isEnabled}
      onClick={onClick}
    >
      <Icon />
    </button>
  )
}

function closeAndFocusDrawButton(): void {
  closeInkTools()
  document.querySelector<HTMLElement>('[data-draw-button]')?.focus()
}

export function InkToolbar({ location, ink }: { location: InkLocation | undefined; ink: ScreenInk }) {
  const { tool, isBoardOpen } = useInkTools()
  return (
    <div className={styles.toolbar} role="group" aria-label="Drawing tools">
      <ToolButton
        Icon={PenLine}
        label="Pen"
        shortcut="i"
        isPressed={tool === 'pen'}
        onClick={() => selectInkTool('pen')}
      />
      <ToolButton
        Icon={CircleDot}
        label="Pointer"
        shortcut="l"
        isPressed={tool === 'pointer'}
        onClick={() => selectInkTool('pointer')}
      />
      <ToolButton Icon={Presentation} label="Blank board" shortcut="o" isPressed={isBoardOpen} onClick={toggleBoard} />
      <ToolButton
        Icon={Undo2}
        label="Undo"
        shortcut="Mod+z"
        isEnabled={ink.canUndo}
        onClick={() => location && undoInk(location)}
      />
      <ToolButton
        Icon={Eraser}
        label="Clear the visible ink"
        shortcut="x"
        isEnabled={ink.strokes.length > 0}
        onClick={() => location && clearInk(location, 'screen')}
      />
      <ToolButton
        Icon={Trash2}
        label="Clear all ink"
        isEnabled={ink.isInDocument}
        onClick={() => location && clearInk(location, 'document')}
      />
      <ToolButton Icon={X} label="Close the drawing tools" onClick={closeAndFocusDrawButton} />
    </div>
  )
}
