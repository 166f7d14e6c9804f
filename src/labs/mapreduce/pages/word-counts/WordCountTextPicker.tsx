import { useState } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { Popup } from '../../../../ui/menus/Popup.tsx'
import menus from '../../controls/Menus.module.css'
import { BUILT_IN_TEXTS } from '../../textScenario.ts'

interface WordCountTextPickerProps {
  onFile(file: File): void
  /** @param place the text's name in the URL. */
  onBuiltIn(place: string): void
}

/** A popup for choosing another text to count: a user's file or a built-in text. */
export function WordCountTextPicker({ onFile, onBuiltIn }: WordCountTextPickerProps) {
  const [open, setOpen] = useState(false)
  return (
    <Popup
      trigger={<Button>Change text…</Button>}
      side="bottom"
      open={open}
      onOpenChange={setOpen}
      aria-label="Input text"
    >
      <div className={menus.form}>
        <label>
          <span>Open a text file (it is not uploaded)</span>
          <input
            type="file"
            accept=".txt,.md,.csv,.log,text/*"
            onChange={({ target }) => {
              const file = target.files?.[0]
              if (file === undefined) return
              setOpen(false)
              onFile(file)
            }}
          />
        </label>
        <div className={menus.choices} role="group" aria-label="Built-in texts">
          {BUILT_IN_TEXTS.map(({ path, title }) => (
            <Button
              key={path}
              onClick={() => {
                setOpen(false)
                onBuiltIn(path.replace(/^texts\/|\.txt$/g, ''))
              }}
            >
              {title}
            </Button>
          ))}
        </div>
      </div>
    </Popup>
  )
}
