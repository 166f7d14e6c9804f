import { ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import type { ProblemType } from '../../problems/problem.ts'
import { Button } from '../../ui/controls/Button.tsx'
import menu from '../../ui/menus/ContextMenu.module.css'
import { openProblemExport } from './export/openProblemExport.ts'

const EXPORTS = [
  { format: 'html', label: 'Worksheet with answer key', hint: 'Page to print or save as PDF' },
  { format: 'moodle', label: 'Moodle XML', hint: 'Question bank for Moodle' },
  { format: 'qti', label: 'QTI', hint: 'Quiz for Canvas and similar platforms' },
] as const

/** The menu that exports many problems of one type. */
export function InstructorMenu({ type }: { type: ProblemType }) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button>
          For instructors
          <ChevronDown size={16} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} side="top" align="start" sideOffset={6} collisionPadding={8}>
          {EXPORTS.map(({ format, label, hint }) => (
            <DropdownMenu.Item key={format} className={menu.item} onSelect={() => openProblemExport(type.id, format)}>
              {label}
              <span className={menu.hint}>{hint}</span>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
