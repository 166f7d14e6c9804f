import type { ReactElement } from 'react'
import { captureShownScreen, withLightThemeAndPresenterMode } from './captureScreen.ts'
import { ExportChoices } from './ExportChoices.tsx'
import { createImageFormats, createSlideAndHandoutFormats } from './exportFormats.ts'
import { captureElementImage, rasterizeForSlide } from './stageImage.ts'

/** The export formats for a page that is not a run, such as an experiment. */
export function NonRunPageExportChoices(): ReactElement {
  const [title = ''] = document.title.split(' · ')
  const { powerPoint, pdfSlides } = createSlideAndHandoutFormats(title, async () => {
    const { headline, highlights, altText, picture } = await withLightThemeAndPresenterMode(() =>
      captureShownScreen(title),
    )
    return [
      {
        topic: headline === title ? '' : title,
        headline,
        highlights,
        altText,
        picture: await rasterizeForSlide(picture),
      },
    ]
  })
  const captureWholePage = async () => {
    const page = document.querySelector('main')
    if (page === null) throw new Error('the page has not loaded yet.')
    return captureElementImage(page, title)
  }
  const choices = [
    { name: 'Image of this page', formats: createImageFormats(captureWholePage) },
    { name: 'One slide', hint: 'Headline and figure, with the current settings', formats: [powerPoint, pdfSlides] },
  ]
  return <ExportChoices title={title} choices={choices} />
}
