"use client";

import "paxos-playground/embed";
import { useEffect } from "react";

import { chosen, report } from "../../program.js";

export default function Client() {
  useEffect(() => {
    window.report = report;
  }, []);
  return <p>{`client: ${chosen()}`}</p>;
}
