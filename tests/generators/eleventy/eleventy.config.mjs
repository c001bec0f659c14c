import { HtmlBasePlugin } from '@11ty/eleventy';
import paxos from 'paxos-playground/eleventy';

export const config = { pathPrefix: '/blog/' };

export default function (eleventyConfig) {
  eleventyConfig.addPlugin(paxos);
  eleventyConfig.addPlugin(HtmlBasePlugin);
}
