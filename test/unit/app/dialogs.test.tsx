/** @module-tag slow */
import '../../support/loadApp.ts'
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import lookup37 from '../../../public/scenarios/chord-lookup-37.json'
import { CommandPalette } from '../../../src/app/commands/CommandPalette.tsx'
import { commandsWithShortcuts } from '../../../src/app/commands/keyCommands.ts'
import { CommonDialogs } from '../../../src/app/dialogs/CommonDialogs.tsx'
import { Dialog } from '../../../src/app/dialogs/Dialog.tsx'
import { useDialogs } from '../../../src/app/dialogs/dialogStore.ts'
import type { LabCommand } from '../../../src/labs/lab.ts'
import { usePreferences } from '../../../src/store/preferences.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { shell } from '../locators/shell.ts'
import { opened, scenarioOf } from './testLab.ts'

beforeAll(() => {
  // happy-dom does not compute layout.
  Element.prototype.scrollIntoView = vi.fn()
})

beforeEach(async () => {
  vi.stubGlobal('matchMedia', () => ({
    matches: true,
    addEventListener: vi.fn(),
    removeEventListener: vi.fn(),
  }))
  location.hash = ''
  useDialogs.getState().close()
  await mainSession.getState().open(scenarioOf('chord-join-50'), { builtIn: 'chord-join-50' })
})

const titleOf = (id: string) => commandsWithShortcuts.find((command) => command.id === id).title

describe('a dialog', () => {
  const page = (isOpen: boolean, onClose = vi.fn()) => (
    <>
      <button type="button">before</button>
      {isOpen && (
        <Dialog title="Title" onClose={onClose}>
          <p>Text</p>
        </Dialog>
      )}
    </>
  )

  test('is labeled by its title, and restores the focus when it closes', () => {
    const { rerender } = render(page(false))
    screen.getByRole('button', { name: 'before' }).focus()
    rerender(page(true))
    const dialog = screen.getByRole('dialog', { name: 'Title' })
    expect(dialog).toHaveAttribute('open')
    shell.closeDialog().focus()
    rerender(page(false))
    expect(screen.getByRole('button', { name: 'before' })).toHaveFocus()
  })

  test('closes on Esc, on its Close button, and on a click that starts and ends on the backdrop', async () => {
    const onClose = vi.fn()
    render(page(true, onClose))
    const dialog = screen.getByRole('dialog')
    fireEvent(dialog, new Event('cancel', { cancelable: true }))
    expect(onClose).toHaveBeenCalledTimes(1)
    await userEvent.click(shell.closeDialog())
    expect(onClose).toHaveBeenCalledTimes(2)
    await userEvent.click(dialog)
    expect(onClose).toHaveBeenCalledTimes(3)
    fireEvent.mouseDown(screen.getByText('Text'))
    fireEvent.click(dialog)
    expect(onClose).toHaveBeenCalledTimes(3)
  })
})

describe('the command palette', () => {
  const open = async (commands?: readonly LabCommand[]) => {
    render(<CommandPalette commands={commands} />)
    act(() => useDialogs.getState().show('palette'))
    const input = await screen.findByRole('combobox')
    await waitFor(() => expect(input).toHaveFocus())
    return input
  }
  const options = () => screen.queryAllByRole('option').map(({ textContent }) => textContent)

  test('lists the enabled commands with their shortcuts', async () => {
    await open()
    const ids = ['forward', 'new-raft']
    expect(shell.commandIds()).toEqual(expect.arrayContaining(ids))
    expect(shell.command('forward').querySelectorAll('kbd')).toHaveLength(3)
    expect(ids.map((id) => shell.command(id).textContent)).toMatchInlineSnapshot(`
      [
        "Step forward→ or Page Down or .",
        "New scenario: Raft",
      ]
    `)
    expect(commandsWithShortcuts.map(({ id }) => id)).toContain('back')
    expect(shell.commandIds()).not.toContain('back')
    expect(shell.commandIds()).not.toContain('new-chord')
  })

  test('finds commands by part of their name, and Enter runs the first match', async () => {
    const input = await open()
    await userEvent.type(input, titleOf('end').slice(3))
    expect(shell.commandIds()[0]).toBe('end')
    expect(options()[0]).toMatchInlineSnapshot(`"Go to the endEnd"`)
    await userEvent.keyboard('{Enter}')
    expect(opened().cursor).toBe(16)
    expect(useDialogs.getState().open).toBeUndefined()
  })

  test('opens a built-in scenario through its link', async () => {
    await userEvent.type(await open(), lookup37.title)
    await userEvent.keyboard('{Enter}')
    expect(location.hash).toBe('#/chord/chord-lookup-37')
  })

  test('lists the current lab’s commands only while they are enabled', async () => {
    const run = vi.fn()
    const input = await open([
      { id: 'a', title: 'Flood half of the nodes', run, enabled: () => true },
      { id: 'b', title: 'Flood none of the nodes', run, enabled: () => false },
    ])
    await userEvent.type(input, 'flood half')
    expect(options().filter((text) => text.startsWith('Flood'))).toEqual(['Flood half of the nodes'])
    await userEvent.keyboard('{Enter}')
    expect(run).toHaveBeenCalledTimes(1)
  })

  test('goes to a step by its number', async () => {
    await userEvent.type(await open(), '12')
    expect(options()[0]).toContain('12')
    expect(options()[0]).toMatchInlineSnapshot(`"Go to step 12"`)
    await userEvent.keyboard('{Enter}')
    expect(opened().cursor).toBe(12)
  })

  test('suggests topics if nothing matches', async () => {
    await userEvent.type(await open(), '170xyz')
    expect(screen.getByRole('status').textContent).toMatchInlineSnapshot(`"Nothing matches “170xyz”."`)
    expect(options()).toHaveLength(5)
    await userEvent.keyboard('{Enter}')
    expect(location.hash).toBe('#/topics/quorum')
  })

  test('switches branches', async () => {
    mainSession.getState().act({ do: 'crash', node: 58 })
    expect(opened().branch).toBe(1)
    const input = await open()
    await userEvent.type(input, shell.command('branch-0').textContent)
    expect(shell.commandIds()[0]).toBe('branch-0')
    expect(options()[0]).toMatchInlineSnapshot(`"Run 1: the original scenario"`)
    await userEvent.keyboard('{Enter}')
    expect(opened().branch).toBe(0)
  })
})

describe('the help dialog', () => {
  test('lists the shortcuts, and toggles single-key shortcuts and the time limit of notices', async () => {
    usePreferences.setState({ letterKeys: true })
    render(<CommonDialogs legend={[{ drawing: null, name: 'Ticket', meaning: 'an offer' }]} />)
    expect(screen.queryByRole('dialog')).toBeNull()
    act(() => useDialogs.getState().show('help'))
    const row = screen.getByText(titleOf('forward')).closest('div')
    expect(row.querySelectorAll('kbd')).toHaveLength(3)
    expect(row.textContent).toMatchInlineSnapshot(`"Step forward→ or Page Down or ."`)
    expect(screen.getAllByRole('listitem').at(-1)).toHaveTextContent('Ticket: an offer')
    await userEvent.click(shell.letterKeys())
    expect(usePreferences.getState().letterKeys).toBe(false)
    await userEvent.click(shell.keepNotices())
    expect(usePreferences.getState().keepsNotices).toBe(true)
  })
})
