<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The numbers of CONTRIBUTING.md, as a failing build. A suppression needs a sentence beside it. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="FileLength">
    <property name="max" value="600"/>
  </module>
  <module name="LineLength">
    <property name="fileExtensions" value="java"/>
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(package|import) .*|.*https?://.*"/>
  </module>
  <module name="FileTabCharacter"/>
  <module name="SuppressWarningsFilter"/>
  <!-- An annotation cannot suppress this check, which reports the first line of the file. -->
  <module name="SuppressWithNearbyTextFilter">
    <property name="nearbyTextPattern" value="^// This file may be long, because \S.*"/>
    <property name="checkPattern" value="FileLength"/>
  </module>
  <!-- These records mirror a resource, a JSON body or the environment, which dictates their components. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="RecordComponentNumber"/>
    <property name="files" value="[/\\](crd[/\\].*|tepui[/\\]admin[/\\].*|Configuration|ResourceType)\.java$"/>
  </module>
  <!-- These records are older than the limit. Do not add to this list. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="RecordComponentNumber"/>
    <property name="files" value="[/\\](Backup|NodeMetrics|PoolPlan)\.java$"/>
  </module>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="MethodLength">
      <property name="max" value="70"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="5"/>
      <property name="tokens" value="METHOD_DEF"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="RecordComponentNumber">
      <property name="max" value="12"/>
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="3"/>
    </module>
    <module name="NestedForDepth">
      <property name="max" value="2"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="EmptyCatchBlock"/>
    <module name="EqualsHashCode"/>
    <module name="MissingSwitchDefault"/>
    <module name="FallThrough"/>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
      <property name="skipAnnotations" value="Override"/>
    </module>
    <!-- The terminology of CONTRIBUTING.md. A name is not prose: it is quoted, qualified, in a Javadoc tag, or a whole
         string literal. TerminologyTest applies the same pattern to files that are not Java. -->
    <module name="IllegalTokenText">
      <property name="tokens" value="COMMENT_CONTENT, STRING_LITERAL, TEXT_BLOCK_CONTENT"/>
      <property name="format" value="(?i)\b(?&lt;![-#./$`])(?!(?&lt;=')\w+':)(?&lt;![\s\S]&quot;)(?!(?&lt;=^&quot;)\S+&quot;$)(?&lt;!@code )(?&lt;!@link )(?&lt;!@param )(whoever|(some|no|any|every)body|he|him|his|himself|anew|strangers?|pretend\w*|story|stories|(?-i:wings?)|(?&lt;!connection )refus\w+|answer\w*|tells?|telling|told|greetings?|unequal|enlarg\w+|moments?|under[\s*]+way|stands?[\s*]+still|cut[\s*]+off|one[\s*]+after[\s*]+the[\s*]+other|hand(s|ed)?[\s*]+over|giv(e|es|en)[\s*]+up)\b"/>
      <property name="message" value="This text has a non-standard term. See Terminology in CONTRIBUTING.md."/>
    </module>
    <!-- The four exceptions are released constants of ConditionReason. -->
    <module name="IllegalTokenText">
      <property name="tokens" value="IDENT"/>
      <property name="format" value="^(?!STRANGERS_(PASS|REFUSED)$|NOBODY_LOOKS$|REPLICA_UNEQUAL$)(.*_|.*[a-z](?=[A-Z]))?(?!ANew|[nN]oBody)(?i:whoever|somebody|nobody|anybody|everybody|anew|strangers?|pretend(ed)?|story|stories|wings?|greetings?|unequal|enlarge|tells?|told)(?=$|_|(?&lt;=[a-z])[A-Z])"/>
      <property name="message" value="This name has a non-standard term. See Terminology in CONTRIBUTING.md."/>
    </module>
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, junit.framework, org.mockito"/>
    </module>
    <module name="IllegalImport">
      <property name="regexp" value="true"/>
      <property name="illegalClasses" value=".*\.Assumptions(\..*)?, org\.junit\.jupiter\.api\.Disabled"/>
      <message key="import.illegal" value="Skip a test only with TestEnvironment.assumeSupported."/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
      <property name="message" value="File an issue or do it now."/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="Thread\.sleep\("/>
      <property name="message" value="Await a condition; never sleep."/>
    </module>
  </module>
</module>
