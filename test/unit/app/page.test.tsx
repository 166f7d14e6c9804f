/** @module-tag slow */
import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { ErrorBoundary } from '../../../src/app/shell/ErrorBoundary.tsx'
import { toggleTheme, useApplyTheme } from '../../../src/app/shell/useTheme.ts'
import { usePreferences } from '../../../src/store/preferences.ts'
import { mainView } from '../../../src/store/view.ts'
import { shell } from '../locators/shell.ts'

function Theme() {
  useApplyTheme()
  return null
}

describe('the theme', () => {
  let systemIsDark = false
  let changed: () => void = () => {}
  const root = document.documentElement

  beforeEach(() => {
    systemIsDark = false
    vi.stubGlobal('matchMedia', (query: string) => ({
      get matches() {
        return query.includes('dark') && systemIsDark
      },
      addEventListener: (_: string, listener: () => void) => {
        if (query.includes('dark')) changed = listener
      },
      removeEventListener: vi.fn(),
    }))
    usePreferences.setState({ theme: 'system' })
    mainView.setState({ presenting: false })
  })

  test('follows the system until the user chooses a theme', () => {
    render(<Theme />)
    expect(root.dataset.theme).toBe('light')
    systemIsDark = true
    act(() => changed())
    expect(root.dataset.theme).toBe('dark')
    act(toggleTheme)
    expect(root.dataset.theme).toBe('light')
    act(toggleTheme)
    expect(usePreferences.getState().theme).toBe('dark')
  })

  test('presenter mode is marked on the root element', () => {
    render(<Theme />)
    act(() => mainView.getState().present(true))
    expect(root.dataset.mode).toBe('presenter')
    act(() => mainView.getState().present(false))
    expect(root.dataset.mode).toBeUndefined()
  })
})

describe('the error page', () => {
  beforeEach(() => {
    // React also logs the error that it passes to the error boundary.
    vi.spyOn(console, 'error').mockImplementation(() => {})
  })
  afterEach(() => void vi.mocked(console.error).mockClear())

  const renderWithError = (thrown: unknown) => {
    const Broken = () => {
      throw thrown
    }
    history.replaceState(null, '', '#/chord/chord-join-50/8')
    return render(
      <ErrorBoundary>
        <Broken />
      </ErrorBoundary>,
    )
  }

  test('describes the error, shows the link, and copies the details', async () => {
    const writeText = vi.fn(async (text: string) => void text)
    renderWithError(new Error('The ring has no node 7.'))
    expect(screen.getByRole('alert')).toHaveTextContent('The ring has no node 7')
    expect(screen.getByRole('alert').textContent).toMatchInlineSnapshot(
      `"Clusterscope stopped because of an error: The ring has no node 7. Reload the page to return to the step that you were viewing."`,
    )
    expect(screen.getByText(/#\/chord\/chord-join-50\/8$/)).toBeVisible()
    expect(shell.reload()).toBeVisible()
    vi.stubGlobal('navigator', { clipboard: { writeText }, userAgent: 'Mozilla' })
    await userEvent.click(shell.copyDetails())
    expect(writeText.mock.calls[0]?.[0]).toMatch(/no node 7.*#\/chord\/chord-join-50\/8\nMozilla/s)
    expect(shell.copied()).toBeVisible()
    vi.unstubAllGlobals()
  })

  test('renders even if the thrown value is not an Error', () => {
    renderWithError(undefined)
    expect(screen.getByRole('heading')).toBeVisible()
    expect(screen.getByRole('heading').textContent).toMatchInlineSnapshot(`"Something went wrong"`)
  })
})
