import { Check, ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { memo } from 'react'
import { PLAYBACK_SPEEDS, usePlayer } from '../../../store/player/player.ts'
import menu from '../../menus/ContextMenu.module.css'
import { MenuContent } from '../../menus/ContextMenu.tsx'
import picker from './pickers.module.css'

export const PlaybackSpeedMenu = memo(function PlaybackSpeedMenu() {
  const speed = usePlayer((player) => player.speed)
  const setSpeed = usePlayer((player) => player.setSpeed)
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className={picker.quiet} title="Playback speed">
        Speed {speed}×
        <ChevronDown size={15} />
      </DropdownMenu.Trigger>
      {/* Keys pressed in the open menu must not also trigger the page's step shortcuts. */}
      <MenuContent
        className={`${menu.menu} ${picker.narrow}`}
        side="top"
        aria-label="Speed"
        // If the focus returned to this button, Space would reopen the menu instead of starting playback.
        onCloseAutoFocus={(event) => event.preventDefault()}
        onKeyDown={(event) => event.stopPropagation()}
      >
        <DropdownMenu.RadioGroup value={String(speed)} onValueChange={(value) => setSpeed(Number(value))}>
          {PLAYBACK_SPEEDS.map((speed) => (
            <DropdownMenu.RadioItem key={speed} value={String(speed)} className={`${menu.item} ${picker.item}`}>
              <span className={picker.mark}>
                <DropdownMenu.ItemIndicator>
                  <Check size={16} />
                </DropdownMenu.ItemIndicator>
              </span>
              {speed}×
            </DropdownMenu.RadioItem>
          ))}
        </DropdownMenu.RadioGroup>
      </MenuContent>
    </DropdownMenu.Root>
  )
})
